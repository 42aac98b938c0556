// Writes rows one after the other until it is told to stop, and says what became of each.
import { createClient } from '@libsql/client';

const db = createClient({ url: process.argv[2] });
let going = true;
process.stdin.on('end', () => { going = false; }).resume();
for (let id = 1; going; id++) {
  const statements = [{ sql: 'INSERT INTO written VALUES(?)', args: [id] }, `UPDATE total SET n = n + 1`];
  try {
    if (id % 2) {
      await db.batch(statements, 'write');
    } else {
      const tx = await db.transaction('write');
      try {
        for (const statement of statements) await tx.execute(statement);
        await tx.commit();
      } finally {
        tx.close();
      }
    }
    console.log(`done ${id}`);
  } catch (e) {
    console.log(`${e.code} ${id}`);
  }
}
process.exit();
