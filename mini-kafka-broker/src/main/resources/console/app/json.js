// @ts-check
/**
 * JSON, token by token. Reading and writing it with the browser's functions would round long numbers and drop repeated names, and
 * the console has to show what is in the record.
 */

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]|[^\s[\]{},:"]+/g;
const DEEPEST_INDENT = 64;

/**
 * @param {string} text
 * @returns {string[] | null} null if the text is not JSON
 */
export function tokensOf(text) {
    try {
        JSON.parse(text);
        return text.match(TOKEN);
    } catch {
        return null;
    }
}

/**
 * Writes the characters that JSON spells as escapes, such as `\u5c71` and `\/`. Quotes, backslashes and control characters stay escaped.
 *
 * @param {string} json or its beginning
 */
export function withCharacters(json) {
    return json.replace(/(?:\\u[0-9a-f]{4})+|\\./gi, (escape) => /^\\(u.|\/)/.test(escape) ? JSON.stringify(JSON.parse(`"${escape}"`)).slice(1, -1) : escape);
}

/**
 * @param {string[]} tokens of an object or a list
 * @returns {Map<string, string[]>} the tokens of each member, by its name or index
 */
export function membersOf(tokens) {
    const members = new Map();
    for (let i = 1, start = 1, depth = 0; i < tokens.length; i++) {
        if (depth === 0 && i > start && (tokens[i] === ',' || i === tokens.length - 1)) {
            if (tokens[0] === '{') members.set(JSON.parse(tokens[start]), tokens.slice(start + 2, i));
            else members.set(String(members.size), tokens.slice(start, i));
            start = i + 1;
        } else if (tokens[i] === '{' || tokens[i] === '[') depth++;
        else if (tokens[i] === '}' || tokens[i] === ']') depth--;
    }
    return members;
}

/**
 * @param {string} text
 * @returns {string} with a line for each member; a text that is not JSON stays as it is
 */
export function prettyJson(text) {
    const tokens = tokensOf(text);
    if (tokens === null) return text;
    let depth = 0;
    const out = [];
    const line = () => `\n${'  '.repeat(Math.min(depth, DEEPEST_INDENT))}`;
    for (let i = 0; i < tokens.length; i++) {
        const token = tokens[i];
        if (token === '{' || token === '[') {
            const empty = tokens[i + 1] === '}' || tokens[i + 1] === ']';
            out.push(token);
            if (empty) out.push(tokens[++i]);
            else {
                depth++;
                out.push(line());
            }
        } else if (token === '}' || token === ']') {
            depth--;
            out.push(line(), token);
        } else if (token === ',') {
            out.push(token, line());
        } else {
            out.push(token === ':' ? ': ' : token);
        }
    }
    return out.join('');
}
