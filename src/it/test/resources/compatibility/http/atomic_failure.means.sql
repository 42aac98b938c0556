-- An atomic request of which one statement fails leaves nothing.
-- error: UNIQUE constraint failed: t.a
SELECT 1;
