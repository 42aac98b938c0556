// For drizzle-kit push; URL and STEP are in the environment.
export default { dialect: 'sqlite', schema: './drizzle.schema.mjs', dbCredentials: { url: process.env.URL } };
