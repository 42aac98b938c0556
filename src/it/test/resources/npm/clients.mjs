// What the documentation of each client shows, against the nodes whose URLs are given.
import assert from 'node:assert/strict';
import { createClient } from '@libsql/client';
import { LibsqlDialect } from '@libsql/kysely-libsql';
import { connect } from '@tursodatabase/serverless';
import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/libsql';
import { migrate } from 'drizzle-orm/libsql/migrator';
import { integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';
import { Kysely, sql } from 'kysely';
import { Migrator } from 'kysely/migration';
import Database from 'libsql';
import { DataApiClient } from 'rqlite-js';

const urls = process.argv.slice(2);

async function libsqlClient(url, t) {
  const db = createClient({ url });
  await db.execute(`CREATE TABLE ${t}(id INTEGER PRIMARY KEY, name TEXT UNIQUE)`);
  const insert = await db.execute({ sql: `INSERT INTO ${t}(name) VALUES(?)`, args: ['a'] });
  assert.deepEqual([insert.rowsAffected, insert.lastInsertRowid], [1, 1n]);

  const batch = [`INSERT INTO ${t}(name) VALUES('b')`, { sql: `SELECT count(*) AS n FROM ${t}`, args: [] }];
  assert.equal((await db.batch(batch, 'write'))[1].rows[0].n, 2);
  await assert.rejects(db.batch([`DELETE FROM ${t}`, `SELECT nix`], 'write'), { code: 'SQLITE_ERROR' });
  assert.equal((await db.batch([`SELECT * FROM ${t}`, `SELECT 1`], 'read'))[0].rows.length, 2);

  const tx = await db.transaction('write');
  await tx.execute(`INSERT INTO ${t}(name) VALUES('c')`);
  await assert.rejects(tx.execute(`INSERT INTO ${t}(name) VALUES('c')`), { code: 'SQLITE_CONSTRAINT' });
  await tx.commit();
  const undone = await db.transaction('deferred');
  await undone.execute(`DELETE FROM ${t}`);
  undone.close();
  await db.executeMultiple(`INSERT INTO ${t}(name) VALUES('d'); INSERT INTO ${t}(name) VALUES('e'); -- ;`);
  assert.equal((await db.execute(`SELECT * FROM ${t}`)).rows.length, 5);
  db.close();
}

async function serverless(url, t) {
  const db = connect({ url, authToken: '' });
  const insert = await db.prepare(`INSERT INTO ${t}(name) VALUES(?)`);
  await insert.run(['f']);
  const both = db.transaction(async (...names) => {
    for (const name of names) await insert.run([name]);
  });
  await both('g', 'h');
  await assert.rejects(both('i', 'a'), /UNIQUE constraint failed/);
  const count = await db.prepare(`SELECT count(*) AS n FROM ${t}`);
  assert.equal((await count.get([])).n, 8);
  await db.close();
}

function libsql(url, t) {
  const db = new Database(url);
  const insert = db.prepare(`INSERT INTO ${t}(name) VALUES(?)`);
  insert.run('j');
  const both = db.transaction((...names) => {
    for (const name of names) insert.run(name);
  });
  both('k', 'l');
  assert.throws(() => both('m', 'a'), /UNIQUE constraint failed/);
  assert.equal(db.prepare(`SELECT count(*) AS n FROM ${t}`).get().n, 11);
  db.close();
}

async function drizzleOrm(url) {
  const users = sqliteTable('users', { id: integer('id').primaryKey(), name: text('name'), email: text('email') });
  const posts = sqliteTable('posts', { id: integer('id').primaryKey(), userId: integer('user_id'), title: text('title') });
  const db = drizzle({ connection: { url } });
  // The second migration rebuilds a table that another one refers to with ON DELETE CASCADE.
  await migrate(db, { migrationsFolder: './migrations' });
  assert.equal((await db.select().from(posts).where(eq(posts.title, 'first'))).length, 1);
  const [ann] = await db.insert(users).values({ name: 'ann' }).returning();
  await db.transaction(async (tx) => {
    await tx.insert(posts).values({ userId: ann.id, title: url });
    const inner = tx.transaction(async (nested) => {
      await nested.delete(posts);
      nested.rollback();
    });
    await assert.rejects(inner);
  });
  assert.equal((await db.select().from(posts).where(eq(posts.title, url))).length, 1);
  await assert.rejects(db.insert(posts).values({ userId: 99 }), (e) => e.cause.code === 'SQLITE_CONSTRAINT');
}

async function kysely(url, t) {
  const db = new Kysely({ dialect: new LibsqlDialect({ url }) });
  const up = (on) => on.schema.createTable(`${t}_pet`).ifNotExists()
    .addColumn('id', 'integer', (column) => column.primaryKey())
    .addColumn('name', 'text', (column) => column.unique())
    .execute();
  const migrator = new Migrator({
    db,
    migrationTableName: `${t}_migration`,
    migrationLockTableName: `${t}_migration_lock`,
    provider: { getMigrations: async () => ({ '1_pet': { up } }) },
  });
  assert.deepEqual((await migrator.migrateToLatest()).results.map((result) => result.status), ['Success']);

  const pets = () => db.selectFrom(`${t}_pet`).selectAll().execute();
  const insert = (on, name) => on.insertInto(`${t}_pet`).values({ name }).returning('id').executeTakeFirstOrThrow();
  assert.equal((await insert(db, 'rex')).id, 1);
  await db.transaction().execute(async (tx) => {
    await insert(tx, 'tom');
    assert.equal((await sql`SELECT count(*) AS n FROM ${sql.table(`${t}_pet`)}`.execute(tx)).rows[0].n, 2);
  });
  await assert.rejects(db.transaction().execute(async (tx) => {
    await tx.deleteFrom(`${t}_pet`).where('name', '=', 'rex').execute();
    await insert(tx, 'tom');
  }), /UNIQUE constraint failed/);
  assert.equal((await pets()).length, 2);
  assert.ok((await db.introspection.getTables()).some((table) => table.name === `${t}_pet`));
  await db.destroy();
}

async function rqlite(hosts, t) {
  const db = new DataApiClient(hosts);
  const table = `${t}_rqlite`;
  const made = await db.execute([[`CREATE TABLE ${table}(id INTEGER PRIMARY KEY, name TEXT)`]]);
  assert.equal(made.hasError(), false);
  const inserts = [[`INSERT INTO ${table}(name) VALUES(:name)`, { name: 'ann' }], [`INSERT INTO ${table}(name) VALUES(?)`, 'bob']];
  const inserted = await db.execute(inserts, { transaction: true });
  assert.deepEqual(inserted.getResults().map((result) => result.getLastInsertId()), [1, 2]);
  const rows = await db.query([[`SELECT name FROM ${table} WHERE id = ?`, 2]], { level: 'strong' });
  assert.equal(rows.get(0).get('name'), 'bob');
  assert.equal((await db.query('SELECT nix')).getFirstError().message, 'no such column: nix');
}

for (const [node, url] of urls.entries()) {
  await libsqlClient(url, `t${node}`);
  await serverless(url, `t${node}`);
  libsql(url, `t${node}`);
  await drizzleOrm(url);
  await kysely(url, `t${node}`);
  await rqlite([url, ...urls], `t${node}`);
}
