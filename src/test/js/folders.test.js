import assert from 'node:assert/strict';
import {readdirSync, readFileSync} from 'node:fs';
import {dirname, join} from 'node:path/posix';
import {test} from 'node:test';

const ROOT = new URL('../../main/resources/page/', import.meta.url);
const modules = readdirSync(ROOT, {recursive: true}).filter(name => name.endsWith('.js')).map(name => name.replaceAll('\\', '/'));
const importsOf = new Map(modules.map(name => [name,
  [...readFileSync(new URL(name, ROOT), 'utf8').matchAll(/^import .*'(.*)';$/gm)].map(([, path]) => join(dirname(name), path))]));

function reachableFrom(name) {
  const found = new Set(importsOf.get(name));
  found.forEach(one => importsOf.get(one).forEach(next => found.add(next)));
  return [...found];
}

const foldersImportedBy = folder => [...new Set(modules.filter(name => dirname(name) === folder).flatMap(reachableFrom).map(dirname))];

test('common code and the model import no view', () => {
  assert.deepEqual(foldersImportedBy('common'), ['common']);
  assert.deepEqual(foldersImportedBy('model').sort(), ['common', 'model']);
});

test('no modules import each other in a cycle', () => {
  assert.deepEqual(modules.filter(name => reachableFrom(name).includes(name)), []);
});

test('the wall display and the dialogs for recipients load only on demand', () => {
  assert.deepEqual(reachableFrom('app.js').filter(name => ['sensors/wall.js', 'alarms/people.js'].includes(name)), []);
});
