// Knex's migrations, each in a transaction; then the same kinds of changes outside of one.
import assert from 'node:assert/strict';
import knex from 'knex';

const db = knex({ client: 'sqlite3', connection: { filename: process.argv[2] }, useNullAsDefault: true });

const steps = {
  1: async (on) => {
    await on.schema.createTable('users', (t) => { t.increments('id'); t.string('name'); t.string('old'); });
    await on.schema.createTable('posts', (t) => {
      t.increments('id');
      t.integer('user_id').references('id').inTable('users').onDelete('CASCADE');
    });
    await on('users').insert([{ name: 'ann' }, { name: 'bob' }]);
    await on('posts').insert([{ user_id: 1 }, { user_id: 2 }, { user_id: 2 }]);
  },
  2: (on) => on.schema.alterTable('users', (t) => { t.string('name').notNullable().alter(); }),
  3: (on) => on.schema.alterTable('users', (t) => { t.dropColumn('old'); }),
  4: (on) => on.schema.alterTable('users', (t) => { t.unique('name'); t.string('city').notNullable().defaultTo('Rome'); }),
  5: (on) => on.schema.alterTable('users', (t) => { t.dropNullable('name'); t.setNullable('city'); }),
  6: (on) => on.schema.alterTable('users', (t) => { t.dropUnique('name'); t.dropColumn('name'); }),
};

async function count(change) {
  const [{ n }] = await db('posts').count({ n: '*' });
  assert.equal(n, 3, `posts after ${change}`);
}

const source = (last) => ({
  getMigrations: async () => Object.keys(steps).slice(0, last),
  getMigrationName: (name) => name,
  getMigration: async (name) => ({ up: steps[name], down: async () => {} }),
});

for (let last = 1; last <= 5; last++) {
  await db.migrate.latest({ migrationSource: source(last) });
  await count(`migration ${last}`);
}
await db.schema.alterTable('users', (t) => { t.string('city').notNullable().alter(); });
await count('alter()');
await db.schema.alterTable('users', (t) => { t.dropColumn('city'); });
await count('dropColumn()');
await db.migrate.latest({ migrationSource: source(6) });
await count('a migration after these');
await db.destroy();
