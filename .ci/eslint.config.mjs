import js from '@eslint/js';
import globals from 'globals';

const CONSOLE = 'mini-kafka-broker/src/main/resources/console/**';

export default [
    js.configs.recommended,
    { files: [CONSOLE], languageOptions: { globals: globals.browser } },
    { ignores: [CONSOLE], languageOptions: { globals: globals.node } },
];
