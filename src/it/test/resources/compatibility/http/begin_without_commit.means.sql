-- A request that leaves its transaction open is refused before anything of it runs.
-- error: COMMIT
SELECT 1;
