// Runs before anything else is loaded, and so is no module.

// A chosen theme must not flash up as the other one.
try {
    const theme = localStorage.getItem('minikafka.theme');
    if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
} catch {
    // Storage is off: the system's theme it is.
}

// If the page lacks a part, it says why. The broker may have stopped meanwhile, or refuse what a proxy sends.
addEventListener('error', ({ target }) => {
    if (!(target instanceof HTMLScriptElement || target instanceof HTMLLinkElement)) return;
    const say = (text) => (document.getElementById('main').textContent = text);
    const check = async () => {
        let next = check;
        try {
            // Like the request for a module, and unlike a plain GET, a POST names its origin.
            const probe = await fetch('rpc', { method: 'POST' });
            if (probe.status === 403) return say(`The broker refuses this page: ${(await probe.json()).error.message}`);
            const answer = await fetch(target.src || target.href, { cache: 'no-store' });
            if (answer.ok) next = () => location.reload();
            else if (answer.status < 500) return say(`This page cannot load ${answer.url}: status ${answer.status}.`);
        } catch {
            // The broker is away.
        }
        say('The broker stopped answering while this page was loading. The page loads again as soon as the broker answers.');
        return setTimeout(next, 1000);
    };
    if (document.readyState === 'loading') addEventListener('DOMContentLoaded', check);
    else check();
}, true); // these events do not bubble
