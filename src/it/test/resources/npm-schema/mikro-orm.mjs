// MikroORM's schema.update(), or its migrations when that is the second argument.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { EntitySchema, MikroORM } from '@mikro-orm/libsql';

const [url, way] = process.argv.slice(2);
const extensions = way === 'migrations' ? [(await import('@mikro-orm/migrations')).Migrator] : [];
const path = './mikro-orm-migrations';
rmSync(path, { recursive: true, force: true });

for (let step = 0; step <= 3; step++) {
  const User = new EntitySchema({
    name: 'User',
    tableName: 'users',
    properties: {
      id: { type: 'number', primary: true },
      name: { type: 'string', nullable: step < 1 },
      ...(step < 2 && { old: { type: 'string', nullable: true } }),
      ...(step > 2 && { city: { type: 'string', default: 'Rome' } }),
    },
  });
  const Post = new EntitySchema({
    name: 'Post',
    tableName: 'posts',
    properties: {
      id: { type: 'number', primary: true },
      user: { kind: 'm:1', entity: () => 'User', deleteRule: 'cascade' },
    },
  });
  const orm = await MikroORM.init({
    dbName: url,
    entities: [User, Post],
    extensions,
    migrations: { path, emit: 'cjs' },
  });
  if (way === 'migrations') {
    await orm.migrator.create(undefined, false, false, `step${step}`);
    await orm.migrator.up();
  } else {
    await orm.schema.update();
  }
  const connection = orm.em.getConnection();
  if (step === 0) {
    await connection.execute("INSERT INTO users(name) VALUES('ann'), ('bob')");
    await connection.execute('INSERT INTO posts(user_id) VALUES(1), (2), (2)');
  }
  const [{ n }] = await connection.execute('SELECT count(*) AS n FROM posts');
  assert.equal(n, 3, `posts after step ${step}`);
  await orm.close();
}
