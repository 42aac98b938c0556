// One step of Payload's schema: by push, or by migrations, with transactions. Without them, these send what push sends.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { sqliteAdapter } from '@payloadcms/db-sqlite';
import { buildConfig, getPayload } from 'payload';

const [url, way, argument] = process.argv.slice(2);
const step = Number(argument);
const migrationDir = `./payload-${way}`;
if (step === 0) {
  rmSync(migrationDir, { recursive: true, force: true });
}

const config = buildConfig({
  secret: 'secret',
  telemetry: false,
  typescript: { autoGenerate: false },
  collections: [
    {
      slug: 'authors',
      fields: [
        { name: 'name', type: 'text', required: step > 0 },
        ...(step > 1 ? [{ name: 'age', type: 'number', required: true, defaultValue: 3 }] : []),
        ...(step > 2 ? [] : [{ name: 'old', type: 'text' }]),
      ],
    },
    {
      slug: 'books',
      fields: [
        { name: 'title', type: 'text', required: step > 2 },
        { name: 'author', type: 'relationship', relationTo: 'authors' },
        { name: 'tags', type: 'array', fields: [{ name: 'tag', type: 'text' }] },
      ],
    },
  ],
  db: sqliteAdapter({
    client: { url },
    push: way === 'push',
    migrationDir,
    transactionOptions: {},
  }),
});

// Push makes an index twice when it rebuilds a table, in a local file as well. The next start goes on from there.
const payload = await getPayload({ config }).catch((e) => {
  assert.match(String(e.cause ?? e), /index .* already exists/);
  return getPayload({ config });
});
if (way !== 'push') {
  await payload.db.createMigration({ payload, migrationName: `step${step}`, forceAcceptWarning: true });
  await payload.db.migrate();
}
if (step === 0) {
  const author = await payload.create({ collection: 'authors', data: { name: 'ann' } });
  const tags = [{ tag: 'x' }, { tag: 'y' }];
  await payload.create({ collection: 'books', data: { title: 't', author: author.id, tags } });
}
const { docs } = await payload.find({ collection: 'books' });
assert.deepEqual(docs.map((book) => [book.author?.name, book.tags.length]), [['ann', 2]]);
process.exit();
