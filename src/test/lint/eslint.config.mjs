// scripts/lint-scripts copies this file next to the packages that it imports.
import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  { rules: { 'no-unused-vars': ['error', { ignoreRestSiblings: true }] } },
  { files: ['src/main/**'], languageOptions: { globals: globals.browser } },
  { files: ['src/test/**', 'examples/**'], languageOptions: { globals: globals.node } },
];
