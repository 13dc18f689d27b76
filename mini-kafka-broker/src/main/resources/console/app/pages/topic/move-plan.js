// @ts-check
/**
 * Places the replicas of some partitions on the chosen brokers. It spreads each partition over the racks, keeps the replicas that can
 * stay, and then moves as few as possible until the brokers have equally many.
 *
 * @typedef {{id: number, rack?: string}} Target
 */

/**
 * @param {number[][]} current the replicas of each partition, the preferred leader first
 * @param {Target[]} brokers
 * @param {number} factor at most as many as there are brokers
 * @returns {number[][]} in the same form
 */
export function planMoves(current, brokers, factor) {
    const rackOf = new Map(brokers.map(({ id, rack }) => [id, rack || `#${id}`]));
    const loads = new Map(brokers.map(({ id }) => [id, 0]));
    const load = (/** @type {number} */ id) => loads.get(id) ?? 0;
    const inRackOf = (/** @type {number[]} */ ids, /** @type {number} */ id) => ids.filter((other) => rackOf.get(other) === rackOf.get(id)).length;
    const planned = current.map((now) => {
        /** @type {number[]} */
        const ids = [];
        while (ids.length < factor) {
            const [best] = [...loads.keys()].filter((id) => !ids.includes(id)).sort((a, b) =>
                inRackOf(ids, a) - inRackOf(ids, b) || Number(now.includes(b)) - Number(now.includes(a)) || load(a) - load(b));
            ids.push(best);
            loads.set(best, load(best) + 1);
        }
        return ids;
    });
    const moveOne = () => {
        const byLoad = [...loads.keys()].sort((a, b) => load(a) - load(b));
        for (const from of [...byLoad].reverse()) {
            for (const to of byLoad.filter((id) => load(from) - load(id) >= 2)) {
                const ids = planned.find((some) => some.includes(from) && !some.includes(to)
                    && inRackOf(some.filter((id) => id !== from), to) < inRackOf(some, from));
                if (ids) {
                    ids[ids.indexOf(from)] = to;
                    loads.set(from, load(from) - 1).set(to, load(to) + 1);
                    return true;
                }
            }
        }
        return false;
    };
    while (moveOne());
    return withLeaders(current, planned);
}

/**
 * A partition keeps its preferred leader if that stays. Otherwise it gets the one that leads the fewest.
 *
 * @param {number[][]} current
 * @param {number[][]} planned
 */
function withLeaders(current, planned) {
    /** @type {Map<number, number>} */
    const leads = new Map();
    const lead = (/** @type {number} */ id) => leads.set(id, (leads.get(id) ?? 0) + 1);
    const kept = planned.map((ids, i) => [...current[i].filter((id) => ids.includes(id)), ...ids.filter((id) => !current[i].includes(id))]);
    kept.filter((ids, i) => ids[0] === current[i][0]).forEach(([id]) => lead(id));
    return kept.map((ids, i) => {
        if (ids[0] === current[i][0]) return ids;
        const [first] = [...ids].sort((a, b) => (leads.get(a) ?? 0) - (leads.get(b) ?? 0));
        lead(first);
        return [first, ...ids.filter((id) => id !== first)];
    });
}
