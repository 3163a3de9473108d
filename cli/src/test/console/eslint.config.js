import js from '@eslint/js';
import globals from 'globals';

/** The ways in which text becomes markup. */
const MARKUP = ['innerHTML', 'outerHTML', 'insertAdjacentHTML', 'setHTMLUnsafe'];

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: globals.browser },
    rules: {
      'eqeqeq': 'error',
      'prefer-const': 'error',
      'no-unused-vars': ['error', { argsIgnorePattern: '^_' }],
      'no-restricted-properties': ['error', ...MARKUP.map(property => ({ property }))],
    },
  },
  { files: ['*.js'], languageOptions: { globals: globals.node } },
];
