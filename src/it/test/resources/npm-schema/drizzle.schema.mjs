import { integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';

const step = Number(process.env.STEP);

export const users = sqliteTable('users', {
  id: integer('id').primaryKey({ autoIncrement: true }),
  name: step < 1 ? text('name') : text('name').notNull(),
  ...(step > 1 && { age: integer('age') }),
  ...(step > 2 && { city: text('city').notNull().default('Rome') }),
});

export const posts = sqliteTable('posts', {
  id: integer('id').primaryKey(),
  userId: integer('user_id').notNull().references(() => users.id, { onDelete: 'cascade' }),
  title: step < 3 ? text('title') : text('title').notNull().default(''),
});
