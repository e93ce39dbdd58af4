import {readFileSync} from 'node:fs';
import js from '@eslint/js';
import stylistic from '@stylistic/eslint-plugin';
import globals from 'globals';

const exempt = readFileSync(new URL('exempt.txt', import.meta.url), 'utf8').trim().split('\n');

export default [
  {ignores: exempt.map(name => 'src/main/resources/page/' + name)},
  js.configs.recommended,
  {files: ['src/main/**/*.js'], languageOptions: {globals: globals.browser}},
  {files: ['src/test/**/*.js'], languageOptions: {globals: globals.node}},
  {
    plugins: {stylistic},
    rules: {
      'eqeqeq': 'error',
      'max-lines': ['error', 400],
      'max-lines-per-function': ['error', 60],
      'no-nested-ternary': 'error',
      'no-restricted-properties': ['error', ...['innerHTML', 'outerHTML', 'insertAdjacentHTML']
        .map(property => ({property, message: 'Names and comments come from users: set them as text.'}))],
      'no-shadow': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'stylistic/max-len': ['error', 140],
      'stylistic/quotes': ['error', 'single'],
      'stylistic/semi': 'error',
    },
  },
];
