import js from '@eslint/js';
import globals from 'globals';

const CONSOLE = 'mini-kafka-broker/src/main/resources/console/**';
const TEXT_TEST = '/^(includes|startsWith|endsWith|indexOf|match|matchAll|search|split|test|exec)$/';
const BY_TEXT = [
    `CallExpression[callee.property.name=${TEXT_TEST}][callee.object.property.name='message']`,
    `CallExpression[callee.property.name=${TEXT_TEST}][arguments.0.property.name='message']`,
    "BinaryExpression[operator=/^[!=]==?$/][left.property.name='message'][right.type='Literal']",
].map((selector) => ({ selector, message: "Do not decide by the text of a message: use BrokerError's error, or a field of ErrorDetail." }));

export default [
    js.configs.recommended,
    { files: [CONSOLE], rules: { 'no-restricted-syntax': ['error', ...BY_TEXT] } },
    { files: [CONSOLE], languageOptions: { globals: globals.browser } },
    { ignores: [CONSOLE], languageOptions: { globals: globals.node } },
];
