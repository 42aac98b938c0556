openapi: 3.1.0
info:
  title: Lightraft
  version: "1"
  description: >-
    SQLite, replicated with Raft. Every node accepts all of these calls. Clients of libSQL and Turso use the same port
    (/v1, /v2 and /v3); see docs/clients.md. On any path, an unknown path gets 404, and a
    host or origin that is not allowed gets 403. A parameter that is unknown, repeated or has a wrong value gets 400. If
    the cluster has users, x-role is the role that a call requires; the default is admin.
servers:
  - url: /
security:
  - {}
  - basic: []
  - token: []
tags:
  - name: SQL
  - name: Whole databases
  - name: Cluster
    description: Changes are forwarded to the leader, and return once they have taken effect.
  - name: State

paths:
  /db/execute:
    post:
      tags: [SQL]
      operationId: execute
      x-role: write
      summary: Runs write statements as one log entry.
      parameters:
        - $ref: "#/components/parameters/transaction"
        - $ref: "#/components/parameters/queue"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/timings"
        - $ref: "#/components/parameters/associative"
        - $ref: "#/components/parameters/blob_array"
        - $ref: "#/components/parameters/pretty"
        - $ref: "#/components/parameters/error_codes"
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/atomic"
        - $ref: "#/components/parameters/wait"
        - $ref: "#/components/parameters/db_timeout"
        - $ref: "#/components/parameters/qualify_columns"
      requestBody:
        $ref: "#/components/requestBodies/Statements"
      responses:
        "200": { $ref: "#/components/responses/Results" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "413": { $ref: "#/components/responses/TooLong" }
        "422": { $ref: "#/components/responses/KeyReused" }
        "503": { $ref: "#/components/responses/NotDone" }
  /db/query:
    get:
      tags: [SQL]
      operationId: queryOne
      x-role: read
      summary: Runs a read statement.
      parameters:
        - name: q
          in: query
          schema: { type: string }
          example: SELECT 1 AS one
        - $ref: "#/components/parameters/level"
        - $ref: "#/components/parameters/freshness"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/timings"
        - $ref: "#/components/parameters/associative"
        - $ref: "#/components/parameters/qualify_columns"
        - $ref: "#/components/parameters/blob_array"
        - $ref: "#/components/parameters/pretty"
        - $ref: "#/components/parameters/error_codes"
        - $ref: "#/components/parameters/excel"
        - $ref: "#/components/parameters/exact"
        - $ref: "#/components/parameters/noheaders"
        - $ref: "#/components/parameters/separator"
        - $ref: "#/components/parameters/transaction"
        - $ref: "#/components/parameters/atomic"
        - $ref: "#/components/parameters/freshness_strict"
        - $ref: "#/components/parameters/db_timeout"
      responses:
        "200": { $ref: "#/components/responses/ResultsOrCsv" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "503": { $ref: "#/components/responses/NotDone" }
        "507": { $ref: "#/components/responses/NoRoom" }
    post:
      tags: [SQL]
      operationId: query
      x-role: read
      summary: Runs read statements in one snapshot.
      parameters:
        - $ref: "#/components/parameters/level"
        - $ref: "#/components/parameters/freshness"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/timings"
        - $ref: "#/components/parameters/associative"
        - $ref: "#/components/parameters/qualify_columns"
        - $ref: "#/components/parameters/blob_array"
        - $ref: "#/components/parameters/pretty"
        - $ref: "#/components/parameters/error_codes"
        - $ref: "#/components/parameters/excel"
        - $ref: "#/components/parameters/exact"
        - $ref: "#/components/parameters/noheaders"
        - $ref: "#/components/parameters/separator"
        - $ref: "#/components/parameters/transaction"
        - $ref: "#/components/parameters/atomic"
        - $ref: "#/components/parameters/freshness_strict"
        - $ref: "#/components/parameters/db_timeout"
      requestBody:
        $ref: "#/components/requestBodies/Statements"
      responses:
        "200": { $ref: "#/components/responses/ResultsOrCsv" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "413": { $ref: "#/components/responses/TooLong" }
        "503": { $ref: "#/components/responses/NotDone" }
        "507": { $ref: "#/components/responses/NoRoom" }
  /db/request:
    post:
      tags: [SQL]
      operationId: request
      x-role: write
      summary: Runs read and write statements in order.
      parameters:
        - $ref: "#/components/parameters/transaction"
        - $ref: "#/components/parameters/level"
        - $ref: "#/components/parameters/freshness"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/timings"
        - $ref: "#/components/parameters/associative"
        - $ref: "#/components/parameters/qualify_columns"
        - $ref: "#/components/parameters/blob_array"
        - $ref: "#/components/parameters/pretty"
        - $ref: "#/components/parameters/error_codes"
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/atomic"
        - $ref: "#/components/parameters/freshness_strict"
        - $ref: "#/components/parameters/db_timeout"
      requestBody:
        $ref: "#/components/requestBodies/Statements"
      responses:
        "200": { $ref: "#/components/responses/Results" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "413": { $ref: "#/components/responses/TooLong" }
        "422": { $ref: "#/components/responses/KeyReused" }
        "503": { $ref: "#/components/responses/NotDone" }
  /db/changes:
    get:
      tags: [SQL]
      operationId: changes
      x-role: read
      summary: Streams the changes of watched tables, in commit order. See docs/change-feed-protocol.md.
      parameters:
        - name: after
          in: query
          schema: { type: string, default: now }
          description: A position, or now, oldest or snapshot.
        - name: Last-Event-ID
          in: header
          schema: { type: string }
          description: The position to resume from. Overrides the parameter after.
        - name: tables
          in: query
          schema: { type: string }
          description: A comma-separated list of watched tables. The default is all of them.
        - name: wait
          in: query
          schema: { type: string, default: 10s }
          example: "0"
          description: The time between heartbeats. With 0 the response ends once it has caught up.
        - name: limit
          in: query
          schema: { type: integer, minimum: 1 }
          description: Ends the response after this many changes.
        - name: consumer
          in: query
          schema: { type: string }
          description: Starts at this consumer's stored position, and reserves the consumer name for this reader. Requires the role write.
        - name: holder
          in: query
          schema: { type: string }
          description: A random id of this reader, which keeps the consumer name reserved between requests.
        - name: release
          in: query
          schema: { type: boolean }
          description: Releases the consumer name that holder has reserved, instead of reading.
        - name: access_token
          in: query
          schema: { type: string }
          description: A token to log in with, for a browser's EventSource, which can't set a header.
      responses:
        "200":
          description: "One object per line, or per event with Accept: text/event-stream."
          content:
            application/x-ndjson:
              schema: { $ref: "#/components/schemas/Change" }
            text/event-stream: {}
        default:
          description: 400 for an invalid parameter or table, 410 for a position that is no longer available, 503 to retry.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Change" }
  /db/backup:
    get:
      tags: [Whole databases]
      operationId: backup
      x-role: read
      summary: Downloads a consistent backup of the live database.
      parameters:
        - $ref: "#/components/parameters/fmt"
        - $ref: "#/components/parameters/tables"
        - $ref: "#/components/parameters/compress"
        - $ref: "#/components/parameters/vacuum"
        - $ref: "#/components/parameters/backupNoLeader"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/redirect"
      responses:
        "200":
          description: The database, always with its Content-Length.
          headers:
            Repr-Digest:
              description: The SHA-256 of SQL text or of a compressed file, as in RFC 9530.
              schema: { type: string }
          content:
            application/octet-stream: {}
            application/sql: {}
        "400": { $ref: "#/components/responses/BadRequest" }
        "503": { $ref: "#/components/responses/NotDone" }
        "507": { $ref: "#/components/responses/NoRoom" }
  /dump:
    get:
      tags: [Whole databases]
      operationId: dump
      x-role: read
      summary: The same as /db/backup?fmt=sql, at the path that Turso's shell uses.
      parameters:
        - $ref: "#/components/parameters/fmt"
        - $ref: "#/components/parameters/tables"
        - $ref: "#/components/parameters/compress"
        - $ref: "#/components/parameters/vacuum"
        - $ref: "#/components/parameters/backupNoLeader"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/redirect"
      responses:
        "200":
          description: The database as SQL.
          content:
            application/sql: {}
        "400": { $ref: "#/components/responses/BadRequest" }
        "503": { $ref: "#/components/responses/NotDone" }
        "507": { $ref: "#/components/responses/NoRoom" }
  /db/load:
    post:
      tags: [Whole databases]
      operationId: load
      x-role: write
      summary: Loads a SQLite file or an SQL script of any size.
      parameters:
        - name: replace
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: Drop the existing tables. Required to load a SQLite file into a database that has tables.
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/timings"
        - $ref: "#/components/parameters/associative"
        - $ref: "#/components/parameters/blob_array"
        - $ref: "#/components/parameters/pretty"
        - $ref: "#/components/parameters/error_codes"
        - $ref: "#/components/parameters/redirect"
      requestBody:
        required: true
        content:
          application/octet-stream: {}
          text/plain:
            example: CREATE TABLE IF NOT EXISTS openapi(id INTEGER PRIMARY KEY, name TEXT);
      responses:
        "200": { $ref: "#/components/responses/Loaded" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "503": { $ref: "#/components/responses/NotDone" }
        "507": { $ref: "#/components/responses/NoRoom" }
  /db/import:
    post:
      tags: [Whole databases]
      operationId: import
      x-role: write
      summary: Creates or fills a table from CSV, TSV, JSON or NDJSON, or adds the tables of a SQLite file.
      description: All rows are imported, or none. The body may be compressed with gzip. See docs/import.md.
      parameters: &importParameters
        - { name: table, in: query, schema: { type: string }, example: imported, description: The table. }
        - { name: name, in: query, schema: { type: string }, description: "The file's name, from which the table's name is derived if table is omitted." }
        - { name: format, in: query, schema: { type: string, enum: [csv, tsv, json, ndjson, sqlite] } }
        - { name: encoding, in: query, schema: { type: string } }
        - { name: delimiter, in: query, schema: { type: string }, description: "The field delimiter: one character, or tab." }
        - { name: quote, in: query, schema: { type: string }, description: "The quote character, none, or loose." }
        - { name: skip, in: query, schema: { type: integer }, description: Lines to skip at the start. }
        - { name: skip-last, in: query, schema: { type: integer }, description: Lines to skip at the end. }
        - { name: header, in: query, schema: { type: string, enum: ["true", "false", match, ""] }, allowEmptyValue: true }
        - { name: no-header, in: query, schema: { type: boolean }, allowEmptyValue: true, description: The same as header=false. }
        - { name: ragged, in: query, schema: { type: boolean }, allowEmptyValue: true, description: Allow rows with fewer or more fields. }
        - { name: exact, in: query, schema: { type: boolean }, allowEmptyValue: true, description: The file is an export with exact. }
        - { name: dry-run, in: query, schema: { type: boolean }, allowEmptyValue: true, description: "Change nothing, and return the first rows." }
        - { name: foreign_keys, in: query, schema: { type: boolean }, description: "As the pragma. Default: the cluster's foreignKeys." }
        - { name: recursive_triggers, in: query, schema: { type: boolean }, description: As the pragma. }
        - { name: ignore_check_constraints, in: query, schema: { type: boolean }, description: As the pragma. }
        - { name: decimal, in: query, schema: { type: string, enum: [point, comma, ".", ","] } }
        - { name: "null", in: query, schema: { type: string }, description: The text that means NULL. }
        - { name: text, in: query, schema: { type: string }, description: "Columns to keep as text, or *." }
        - { name: key, in: query, schema: { type: string }, description: "The JSON key that holds the rows, such as result.records." }
        - { name: ignore-unknown, in: query, schema: { type: boolean }, allowEmptyValue: true }
        - name: progress
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: Stream progress lines before the result. An error after the first of them comes with status 200.
        - { name: id, in: query, schema: { type: string }, description: Any text by which /db/cancel-import finds this import. }
        - $ref: "#/components/parameters/timeout"
      requestBody:
        required: true
        content:
          application/octet-stream: {}
          application/json:
            example: [{ id: 1, name: Ann }]
      responses:
        "200":
          description: The tables that were created or filled, and notes on what was assumed.
          content:
            application/json:
              schema:
                type: object
                properties:
                  tables: { type: array, items: { type: object } }
                  notes: { type: array, items: { type: string } }
                  readAs: { type: string }
                  dryRun: { type: boolean }
        default:
          description: Nothing was imported, unless the status is 500; the outcome is then unknown.
          content:
            application/json:
              schema: { type: object, properties: { error: { type: string }, code: { type: string } } }

  /db/preview-import:
    post:
      tags: [Whole databases]
      operationId: previewImport
      x-role: write
      summary: The same as /db/import with dry-run.
      parameters: *importParameters
      requestBody:
        required: true
        content:
          application/octet-stream: {}
          application/json:
            example: [{ id: 1, name: Ann }]
      responses:
        "200":
          description: What an import would do. Each table has its firstRows, as SQL literals.
          content:
            application/json:
              schema: { type: object }
        default:
          description: The file would be refused.
          content:
            application/json:
              schema: { type: object, properties: { error: { type: string }, code: { type: string } } }

  /db/cancel-import:
    post:
      tags: [Whole databases]
      operationId: cancelImport
      x-role: write
      summary: Cancels an import that is running on this node.
      parameters:
        - { name: id, in: query, schema: { type: string }, description: The id that the import was given. }
      responses:
        "200":
          description: If cancelled is true, nothing is imported. It is false if no such import is running, or all its rows have been sent to the log.
          content:
            application/json:
              schema: { type: object, properties: { cancelled: { type: boolean } } }

  /admin/cluster:
    get:
      tags: [Cluster]
      operationId: cluster
      x-role: metrics
      summary: Returns the status of all nodes. Requires the role metrics.
      description: The nodes are polled at most once a second, and only while there are requests.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/ClusterState" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/slow:
    get:
      tags: [Cluster]
      operationId: slow
      x-role: read
      summary: Returns the latest 200 slow statements of each node. Requires the role read.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/SlowStatements" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/statements:
    get:
      tags: [Cluster]
      operationId: statements
      x-role: read
      summary: Returns the statements of all nodes by their shape, with their times and plans. Requires the role read.
      description: Totals are since each node started. At most 1,000 shapes are listed.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Statements" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/transactions:
    get:
      tags: [Cluster]
      operationId: transactions
      x-role: read
      summary: Lists the open transactions, the holder of the write lock, and conflicts. Requires the role read.
      description: Answered by the leader. Totals are since it started. Statements have a ? for each constant.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Transactions" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/transactions/{id}:
    delete:
      tags: [Cluster]
      operationId: endTransaction
      summary: Rolls a transaction back. Its client gets an error that asks for a retry.
      description: Answers 404 if the transaction is not open, and 409 if it is already committing.
      parameters:
        - name: id
          in: path
          required: true
          schema: { type: string, format: uuid }
          example: 3f2b8c1e-7a45-4d09-9c6e-51b0d2a7e884
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200":
          description: The transaction as it was before it was rolled back.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Transaction" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/changes:
    get:
      tags: [Cluster]
      operationId: changeFeed
      x-role: read
      summary: Lists the watched tables, the size of the change feed, and its consumers. Requires the role read.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200":
          description: The change feed.
          content:
            application/json:
              schema:
                type: object
                properties:
                  tables: { type: array, items: { type: string } }
                  oldest: { type: string, description: The oldest position that can be read from. }
                  newest: { type: string }
                  changes: { type: integer, description: How many changes are kept. }
                  bytes: { type: integer }
                  consumers: { type: array, items: { $ref: "#/components/schemas/Consumer" } }
        default: { $ref: "#/components/responses/Problem" }
  /admin/changes/{consumer}:
    delete:
      tags: [Cluster]
      operationId: removeConsumer
      summary: Removes a named consumer, so that the feed no longer keeps changes for it.
      parameters:
        - name: consumer
          in: path
          required: true
          schema: { type: string }
          example: mail
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200":
          description: The removed consumer.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Consumer" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/login:
    post:
      tags: [Cluster]
      operationId: login
      x-role: metrics
      summary: Exchanges a name and a password for a token that is valid for eight hours.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200":
          description: The user's name, role and token. There is no token if the cluster has no users.
          content:
            application/json:
              schema:
                type: object
                properties:
                  name: { type: string }
                  role: { $ref: "#/components/schemas/Role" }
                  token: { type: string, description: "To be sent as Authorization: Bearer." }
                  expires: { type: string, format: date-time }
        default: { $ref: "#/components/responses/Problem" }
    delete:
      tags: [Cluster]
      operationId: logout
      x-role: metrics
      summary: Revokes the token from POST /admin/login that the request is sent with.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200":
          description: The token is no longer valid.
          content:
            application/json:
              schema: { type: object }
        default: { $ref: "#/components/responses/Problem" }
  /admin/members:
    get:
      tags: [Cluster]
      operationId: members
      summary: Lists the members and the leader.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Members" }
    post:
      tags: [Cluster]
      operationId: addMember
      summary: Adds a node as a learner, or changes a member's addresses.
      description: The learner is promoted automatically once it has caught up.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/NewMember" }
            example: { nodeId: 2 }
      responses:
        "200": { $ref: "#/components/responses/Members" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/members/change:
    post:
      tags: [Cluster]
      operationId: changeMembers
      summary: Makes several changes in one step.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                add:
                  type: array
                  items:
                    oneOf:
                      - $ref: "#/components/schemas/NodeId"
                      - $ref: "#/components/schemas/NewMember"
                promote: { $ref: "#/components/schemas/NodeIds" }
                demote: { $ref: "#/components/schemas/NodeIds" }
                remove: { $ref: "#/components/schemas/NodeIds" }
            example: { promote: [2] }
      responses:
        "200": { $ref: "#/components/responses/Members" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/members/{id}:
    delete:
      tags: [Cluster]
      operationId: removeMember
      summary: Removes a member.
      parameters:
        - $ref: "#/components/parameters/id"
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Members" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/members/{id}/promote:
    post:
      tags: [Cluster]
      operationId: promoteMember
      summary: Promotes a learner to voter.
      parameters:
        - $ref: "#/components/parameters/id"
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Members" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/members/{id}/demote:
    post:
      tags: [Cluster]
      operationId: demoteMember
      summary: Demotes a voter to learner, until it is promoted again.
      parameters:
        - $ref: "#/components/parameters/id"
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Members" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/leader:
    post:
      tags: [Cluster]
      operationId: transferLeadership
      summary: Transfers leadership to another voter.
      description: Open transactions get a few seconds to finish first, and new ones wait for the new leader.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [nodeId]
              additionalProperties: false
              properties:
                nodeId: { $ref: "#/components/schemas/NodeId" }
            example: { nodeId: 1 }
      responses:
        "200":
          description: The node is now the leader.
          content:
            application/json:
              schema:
                type: object
                properties:
                  leaderId: { $ref: "#/components/schemas/NodeId" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/settings:
    get:
      tags: [Cluster]
      operationId: settings
      summary: Returns the cluster-wide limits and defaults.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Settings" }
    post:
      tags: [Cluster]
      operationId: changeSettings
      summary: Changes cluster-wide settings.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Settings" }
            example: { statementBytes: 33554432 }
      responses:
        "200": { $ref: "#/components/responses/Settings" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/users:
    get:
      tags: [Cluster]
      operationId: users
      summary: Lists the users.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Users" }
    post:
      tags: [Cluster]
      operationId: saveUser
      summary: Creates or updates a user.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, role]
              additionalProperties: false
              properties:
                name: { type: string }
                role: { $ref: "#/components/schemas/Role" }
                password: { type: string, description: Unchanged if omitted. So are workMs and statements. }
                workMs: { type: integer, minimum: 0, description: How long a statement may run; 0 for the cluster's limit. }
                statements: { type: integer, minimum: 0, description: Maximum concurrent statements per node; 0 for no limit. }
            example: { name: ann, role: admin, password: correct horse }
      responses:
        "200": { $ref: "#/components/responses/Users" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/users/{name}/tokens:
    post:
      tags: [Cluster]
      operationId: newToken
      summary: Creates a token, which a program can send instead of a password.
      parameters:
        - $ref: "#/components/parameters/userName"
        - $ref: "#/components/parameters/adminTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                days: { type: integer, default: 365, description: How long the token is valid. }
            example: { days: 90 }
      responses:
        "200":
          description: The token. It can't be retrieved later.
          content:
            application/json:
              schema:
                type: object
                properties:
                  token: { type: string }
        default: { $ref: "#/components/responses/Problem" }
  /admin/users/{name}/tokens/{token}:
    delete:
      tags: [Cluster]
      operationId: removeToken
      summary: Removes a token by its id, the part before its dot.
      parameters:
        - $ref: "#/components/parameters/userName"
        - name: token
          in: path
          required: true
          schema: { type: string }
          example: x
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Users" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/users/{name}:
    delete:
      tags: [Cluster]
      operationId: removeUser
      summary: Removes a user with all tokens.
      parameters:
        - $ref: "#/components/parameters/userName"
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Users" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/skip:
    get:
      tags: [Cluster]
      operationId: leftOut
      summary: Lists the skipped log entries, and the statements that are refused because of them.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/LeftOut" }
        default: { $ref: "#/components/responses/Problem" }
    post:
      tags: [Cluster]
      operationId: skip
      summary: Cancels the entry that this node is applying or is stuck at, and records it as a failed write on all nodes.
      description: Writes that only the missing members acknowledged are lost. The field impediment in GET /actuator/raft says when this is needed, and which body to send.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [index]
              additionalProperties: false
              properties:
                index: { type: integer, format: int64 }
                missing: { $ref: "#/components/schemas/NodeIds" }
            example: { index: 17, missing: [2] }
      responses:
        "200": { $ref: "#/components/responses/LeftOut" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/skip/{index}:
    delete:
      tags: [Cluster]
      operationId: allowAgain
      summary: Allows the statements of a skipped entry again, once the cause is fixed.
      parameters:
        - name: index
          in: path
          required: true
          schema: { type: integer, format: int64 }
          example: 17
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/LeftOut" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/verify:
    post:
      tags: [Cluster]
      operationId: verify
      summary: Compares the content of all nodes, without blocking writes.
      parameters:
        - name: timeout
          in: query
          schema: { type: string, default: 60s }
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                missing: { $ref: "#/components/schemas/NodeIds", description: "Nodes that are down, and are not waited for." }
            example: { missing: [] }
      responses:
        "200":
          description: The content hash of each node.
          content:
            application/json:
              schema:
                type: object
                properties:
                  index: { type: integer, format: int64, description: The log index at which the nodes are compared. }
                  equal:
                    type: [boolean, "null"]
                    description: Null if no difference was found, but a node has not answered.
                  unanswered: { $ref: "#/components/schemas/NodeIds" }
                  nodes:
                    type: array
                    items:
                      type: object
                      properties:
                        nodeId: { $ref: "#/components/schemas/NodeId" }
                        index: { type: integer, format: int64 }
                        hash: { type: [string, "null"] }
                        equal: { type: [boolean, "null"], description: Whether its hash is the right one; null if nobody can tell. }
                  differences:
                    type: array
                    description: What differs, such as "table account".
                    items: { type: string }
        default: { $ref: "#/components/responses/Problem" }
  /admin/trust:
    post:
      tags: [Cluster]
      operationId: trust
      summary: Compares all nodes, and rebuilds those that differ from the given voter.
      parameters:
        - name: timeout
          in: query
          schema: { type: string, default: 60s }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [nodeId]
              additionalProperties: false
              properties:
                nodeId: { $ref: "#/components/schemas/NodeId" }
            example: { nodeId: 1 }
      responses:
        "200":
          description: The nodes that differ were told to get a new copy.
          content:
            application/json:
              schema:
                type: object
                properties:
                  nodeId: { $ref: "#/components/schemas/NodeId" }
                  rebuilding: { $ref: "#/components/schemas/NodeIds" }
                  unanswered: { $ref: "#/components/schemas/NodeIds" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/backup:
    get:
      tags: [Cluster]
      operationId: backupStatus
      summary: Returns the status of the continuous backup, as reported by the leader.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Backup" }
        default: { $ref: "#/components/responses/Problem" }
    post:
      tags: [Cluster]
      operationId: backupNow
      summary: Starts a base backup and a trial restore now.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200": { $ref: "#/components/responses/Backup" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/snapshot:
    post:
      tags: [Cluster]
      operationId: snapshot
      summary: Takes a snapshot on this node.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200":
          description: The snapshot was taken.
          content:
            application/json:
              schema:
                type: object
                properties:
                  index: { type: integer, format: int64, description: The last log index in the snapshot. }
        default: { $ref: "#/components/responses/Problem" }
  /admin/vacuum:
    post:
      tags: [Cluster]
      operationId: vacuum
      summary: Compacts this node's database file, to free the disk space of deleted rows.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200":
          description: The size of the file.
          content:
            application/json:
              schema:
                type: object
                properties:
                  bytesBefore: { type: integer, format: int64 }
                  bytesAfter: { type: integer, format: int64 }
        default: { $ref: "#/components/responses/Problem" }

  /readyz:
    get:
      tags: [State]
      operationId: ready
      x-role: anybody
      summary: Checks whether this node has a leader and has caught up.
      parameters:
        - name: noleader
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: Only check that the node is running.
        - name: sync
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: Also wait until the node has applied everything committed so far.
        - $ref: "#/components/parameters/timeout"
      responses:
        "200": { $ref: "#/components/responses/Lines" }
        "503": { $ref: "#/components/responses/Lines" }
  /livez:
    get:
      tags: [State]
      operationId: live
      x-role: anybody
      summary: Checks whether this node is alive, with or without a leader.
      responses:
        "200": { $ref: "#/components/responses/Lines" }
        "503": { $ref: "#/components/responses/Lines" }
  /status:
    get:
      tags: [State]
      operationId: status
      x-role: metrics
      summary: Describes this node as rqlite does.
      parameters:
        - name: key
          in: query
          schema: { type: string }
          description: Return only this part, such as store.leader.
        - $ref: "#/components/parameters/pretty"
        - name: q
          in: query
          style: deepObject
          schema: { type: object }
          description: What rqlite-js sends about its own call. It has no effect.
      responses:
        "200": { $ref: "#/components/responses/Described" }
  /nodes:
    get:
      tags: [State]
      operationId: nodes
      x-role: metrics
      summary: Describes the voters as rqlite does, by their ids.
      parameters:
        - name: nonvoters
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: Include learners.
        - name: ver
          in: query
          schema: { type: string, enum: ["1", "2"] }
          description: With 2, the nodes are returned as a list.
        - $ref: "#/components/parameters/pretty"
        - $ref: "#/components/parameters/timeout"
      responses:
        "200": { $ref: "#/components/responses/Described" }
  /leader:
    get:
      tags: [State]
      operationId: leader
      x-role: metrics
      summary: Describes the leader as rqlite does.
      parameters:
        - $ref: "#/components/parameters/pretty"
        - $ref: "#/components/parameters/timeout"
      responses:
        "200": { $ref: "#/components/responses/Described" }
        "503": { $ref: "#/components/responses/NotDone" }
  /openapi.yaml:
    get:
      tags: [State]
      operationId: openapi
      x-role: anybody
      summary: Returns this document.
      responses:
        "200":
          description: This document.
          content:
            application/yaml: {}

components:
  securitySchemes:
    basic: { type: http, scheme: basic, description: Required if the cluster has users. }
    token: { type: http, scheme: bearer }
  parameters:
    transaction:
      name: transaction
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Run all statements in one transaction.
    queue:
      name: queue
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Adds a sequence_number to the response, which is still sent only after the write is applied.
    level:
      name: level
      in: query
      schema: { type: string, enum: [linearizable, strong, weak, none, auto], default: linearizable }
      description: The read consistency level.
    freshness:
      name: freshness
      in: query
      schema: { type: string }
      description: With level none or auto, the maximum time since this node's last contact with the leader.
      example: 10s
    timeout:
      name: timeout
      in: query
      schema: { type: string, default: 30s }
      description: How long the request may take. If omitted, the default timeout limits only waiting, and a statement may run for workMs.
      example: 20s
    timings:
      name: timings
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Adds the seconds that each statement took.
    error_codes:
      name: error_codes
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Adds a code, such as SQLITE_CONSTRAINT_UNIQUE or OUTCOME_UNKNOWN, beside each error.
    associative:
      name: associative
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Returns rows as objects instead of arrays.
    qualify_columns:
      name: qualify_columns
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Prefix column names with their table, as in `fruit.name`.
    blob_array:
      name: blob_array
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Blobs as arrays of numbers instead of base64.
    pretty:
      name: pretty
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Indents the JSON.
    excel:
      name: excel
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: CSV for a spreadsheet, with a byte order mark. Text that looks like a formula or a number gets an apostrophe.
    exact:
      name: exact
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: CSV with quotes around text that looks like a number, so that an exact import restores every type.
    noheaders:
      name: noheaders
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: CSV without the column names.
    separator:
      name: separator
      in: query
      schema: { type: string, enum: [",", ";", "|", "\t"] }
      description: The CSV column separator.
    atomic:
      name: atomic
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: The same as transaction.
    wait:
      name: wait
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: With queue, allows an empty array of statements.
    freshness_strict:
      name: freshness_strict
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Makes a read at level none or auto linearizable. Requires freshness.
    redirect:
      name: redirect
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: For rqlite's clients. It has no effect, as every node answers by itself.
    db_timeout:
      name: db_timeout
      in: query
      schema: { type: string }
      description: Like timeout. The shorter of the two counts.
    fmt:
      name: fmt
      in: query
      schema: { type: string, enum: [binary, sql, delete] }
      description: A SQLite file (binary, or delete as in rqlite), or SQL text. The default is binary, and sql at /dump.
    tables:
      name: tables
      in: query
      schema: { type: string }
      description: A comma-separated list of the tables to export. Requires SQL text.
    compress:
      name: compress
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Compress with gzip.
    vacuum:
      name: vacuum
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Leave out free pages; takes longer.
    backupNoLeader:
      name: noleader
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Use this node's copy, which may lack the latest writes.
    idempotencyKey:
      name: Idempotency-Key
      in: header
      schema: { type: string }
      description: A write with this key can be retried on any node, and is applied only once.
    adminTimeout:
      name: timeout
      in: query
      schema: { type: string, default: 10s }
      description: How long to wait for the change. After a timeout its outcome is unknown.
      example: 20s
    id:
      name: id
      in: path
      required: true
      schema: { $ref: "#/components/schemas/NodeId" }
      example: 2
    userName:
      name: name
      in: path
      required: true
      schema: { type: string }
      example: ann

  requestBodies:
    Statements:
      required: true
      description: A text/plain body is a single statement. Any other type is parsed as JSON.
      content:
        application/json:
          schema:
            type: array
            minItems: 1
            items:
              oneOf:
                - type: string
                - type: array
                  minItems: 1
                  description: >-
                    A statement and its parameters. A value is null, a number, a string, a boolean, or a blob as an array of
                    bytes. Use an object for named parameters.
          example: [["SELECT ?, :name", 1, { name: plum }]]

  responses:
    Backup:
      description: The current status of the backup.
      content:
        application/json:
          schema:
            type: object
            properties:
              to: { type: string }
              savedBy: { type: [integer, "null"], description: The node that saves the log. }
              branch: { type: [string, "null"], description: The folder of the current timeline in the backup location. }
              begun: { type: [string, "null"], format: date-time, description: The earliest time that the backup covers. }
              savedIndex: { type: integer, format: int64, description: The last log index that is saved. }
              unsavedSeconds: { type: number, description: The age of the oldest write that is not saved yet. }
              failure: { type: [string, "null"], description: Why the last attempt to save failed. }
              warning: { type: [string, "null"], description: A problem that an operator should check. }
              copy:
                type: [object, "null"]
                description: The latest base backup.
                properties:
                  index: { type: integer, format: int64 }
                  time: { type: string, format: date-time }
              copyFailure: { type: [string, "null"] }
              proven: { type: [string, "null"], format: date-time, description: When a trial restore last matched the cluster's data. }
              doubt: { type: [string, "null"], description: "Why the last trial restore failed, and when it is retried." }
    LeftOut:
      description: These entries count as failed writes.
      content:
        application/json:
          schema:
            type: object
            properties:
              entries:
                type: array
                items:
                  type: object
                  properties:
                    index: { type: integer, format: int64 }
                    refused:
                      type: array
                      description: The beginning of each refused statement.
                      items: { type: string }
    Results:
      description: >-
        One result per statement, which has the statement's error if it failed. The error "outcome unknown" means that a
        write may or may not have been applied.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Results" }
    ResultsOrCsv:
      description: One result per statement, which has the statement's error if it failed. CSV has the rows of one query.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Results" }
        text/csv:
          schema: { type: string }
    Loaded:
      description: >-
        The database was loaded. For a script, this is the result of its last statement. If the script has queries
        whose only column is named lightraft_report, a second result has their rows.
      headers:
        Lightraft-Notes:
          description: >-
            Notes on what was repaired in the file, what is not supported, and which nodes lack disk space, as a JSON
            array of strings.
          schema: { type: string }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Results" }
    BadRequest:
      description: Invalid request; nothing was done. The body explains why.
      content:
        text/plain: {}
    TooLong:
      description: Nothing was done, as the body is longer than requestBytes.
      content:
        text/plain: {}
    KeyReused:
      description: Nothing was done, because the Idempotency-Key was already used for a different request.
      content:
        text/plain: {}
    NotDone:
      description: Nothing was done, and the request can be retried. With an Idempotency-Key, the outcome may be unknown.
      content:
        text/plain: {}
    NoRoom:
      description: Nothing was done, because this node is out of disk space.
      content:
        text/plain: {}
    Lines:
      description: One line per check.
      content:
        text/plain: {}
    Described:
      description: The fields that rqlite's clients expect.
      content:
        application/json: {}
    ClusterState:
      description: All members.
      content:
        application/json:
          schema:
            type: object
            properties:
              cluster: { type: string, description: The cluster's name. }
              nodeId: { type: integer, description: The node that answered. }
              time: { type: integer, format: int64, description: "That node's time, in milliseconds since 1970." }
              state:
                type: string
                enum: [GOOD, IMPAIRED, DOWN]
                description: An impaired cluster serves requests, but has a problem.
              summary: { type: string, description: The state in one sentence. }
              leaderId: { type: [integer, "null"] }
              term: { type: integer, format: int64 }
              commit: { type: string, description: The commit that the answering node was built from. }
              rules:
                type: object
                description: The version of the rules by which all nodes apply writes.
                properties:
                  inForce: { type: integer }
                  next: { type: integer, description: The newest version that the answering node knows. Absent if it is in force. }
                  nextAt: { type: string, format: date-time, description: When the starter's wait for the next version ends. }
                  olderNodes: { $ref: "#/components/schemas/NodeIds" }
                  summary: { type: string, description: The same in words. }
              unanswered: { $ref: "#/components/schemas/NodeIds" }
              nodes:
                type: array
                items:
                  type: object
                  properties:
                    nodeId: { $ref: "#/components/schemas/NodeId" }
                    role: { type: string, enum: [VOTER, LEARNER] }
                    clientAddress: { type: string }
                    rpcAddress: { type: string }
                    httpAddress: { type: string }
                    connected: { type: boolean, description: Whether the node that was asked is connected to it. }
                    behind: { type: integer, format: int64, description: The node's lag in log entries. Only lag that lasts over a second counts. }
                    fault: { type: string, description: What is wrong with the node. Absent if nothing is. }
                    report: { $ref: "#/components/schemas/NodeReport" }
    SlowStatements:
      description: Grouped by node, newest first.
      content:
        application/json:
          schema:
            type: object
            properties:
              unanswered: { $ref: "#/components/schemas/NodeIds" }
              nodes:
                type: array
                items:
                  type: object
                  properties:
                    nodeId: { $ref: "#/components/schemas/NodeId" }
                    slowMillis: { type: integer, description: The threshold for a slow statement. Omitted if there is none. }
                    statements:
                      type: array
                      items:
                        type: object
                        properties:
                          sql: { type: string, description: The SQL with each constant replaced by a question mark. }
                          whole: { type: boolean, description: False if the statement was truncated. }
                          translated: { type: string, description: "What SQLite runs, if the JDBC driver has rewritten the statement." }
                          together: { type: integer, description: The number of statements in its request. }
                          count: { type: integer, format: int64 }
                          totalMillis: { type: integer, format: int64 }
                          waitingMillis:
                            type: integer
                            format: int64
                            description: The part of the total that it waited.
                          longestMillis: { type: integer, format: int64 }
                          lastMillis: { type: integer, format: int64, description: "When it last ran, in milliseconds since 1970." }
                          outcome: { type: string, enum: [done, failed, refused, unknown] }
    Statements:
      description: The one that ran longest comes first.
      content:
        application/json:
          schema:
            type: object
            properties:
              unanswered: { $ref: "#/components/schemas/NodeIds" }
              statements:
                type: array
                items:
                  type: object
                  properties:
                    sql: { type: string, description: The SQL with each constant replaced by a question mark. }
                    whole: { type: boolean, description: False if the statement was truncated. }
                    translated: { type: string, description: "What SQLite runs, if the JDBC driver has rewritten the statement." }
                    calls: { type: integer, format: int64 }
                    runningMillis: { type: number, description: "The time that it ran, with its replays." }
                    waitingMillis: { type: number, description: "The time that it waited for locks, the shared writer and other nodes." }
                    rows: { type: integer, format: int64, description: The rows that it returned or changed. }
                    scans: { type: boolean, description: Whether its plan goes through a whole table. Omitted without a plan. }
                    plan:
                      type: array
                      description: The rows of EXPLAIN QUERY PLAN in the current schema. Omitted if it has no plan.
                      items:
                        type: object
                        properties:
                          id: { type: integer }
                          parent: { type: integer, description: The id of the row above it in the tree; 0 at the top. }
                          detail: { type: string }
    Transactions:
      description: The transactions on the leader.
      content:
        application/json:
          schema:
            type: object
            properties:
              leaderId: { $ref: "#/components/schemas/NodeId" }
              holder:
                description: The transaction that holds the write lock, if any.
                oneOf: [{ $ref: "#/components/schemas/Transaction" }, { type: "null" }]
              waiting: { type: integer, description: "Writes, statements and COMMITs that are waiting for the write lock." }
              lockWaits:
                type: object
                properties:
                  count: { type: integer, format: int64 }
                  totalMillis: { type: integer, format: int64 }
                  longestMillis: { type: integer, format: int64, description: The longest wait in the last minute or two. }
              open:
                type: array
                description: Oldest first.
                items: { $ref: "#/components/schemas/Transaction" }
              conflicts:
                type: object
                properties:
                  count: { type: integer, format: int64 }
                  statements:
                    type: array
                    description: The 100 statements that conflicted most recently, most frequent first.
                    items:
                      type: object
                      properties:
                        id: { type: string, description: The label of this statement in the metrics. }
                        sql: { type: string, description: The conflicting statement. Empty if no single statement caused the conflicts. }
                        cause: { type: string }
                        count: { type: integer, format: int64 }
                        lastMillis: { type: integer, format: int64, description: "The time of the last conflict, in milliseconds since 1970." }
              groups:
                type: object
                description: The groups in which concurrent transactions were committed.
                properties:
                  count: { type: integer, format: int64 }
                  transactions: { type: integer, format: int64 }
                  largest: { type: integer }
              lockCauses:
                type: array
                description: The 100 statements that took the write lock most recently, most frequent first.
                items:
                  type: object
                  properties:
                    cause: { $ref: "#/components/schemas/LockCause" }
                    count: { type: integer, format: int64 }
                    lastMillis: { type: integer, format: int64, description: "When it last took the lock, in milliseconds since 1970." }
              rowLocks:
                type: object
                description: The locks on rows, keys and tables.
                properties:
                  held: { type: integer }
                  waiting: { type: integer }
                  waits:
                    type: object
                    properties:
                      count: { type: integer, format: int64 }
                      totalMillis: { type: integer, format: int64 }
                      longestMillis: { type: integer, format: int64 }
                  deadlocks: { type: integer, format: int64 }
                  escalations: { type: integer, format: int64, description: Statements that locked tables because they had too many rows. }
    Members:
      description: The members.
      content:
        application/json:
          schema:
            type: object
            properties:
              leaderId:
                type: [integer, "null"]
              term: { type: integer, format: int64 }
              members:
                type: array
                items:
                  type: object
                  properties:
                    nodeId: { $ref: "#/components/schemas/NodeId" }
                    role: { type: string, enum: [VOTER, LEARNER] }
                    leader: { type: boolean }
                    clientAddress: { type: string }
                    rpcAddress: { type: string }
                    httpAddress: { type: string }
                    staysLearner: { type: boolean, description: It stays a learner until it is promoted. }
                    reachable: { type: boolean }
    Users:
      description: All users.
      content:
        application/json:
          schema:
            type: object
            properties:
              users:
                type: array
                items:
                  type: object
                  properties:
                    name: { type: string }
                    role: { $ref: "#/components/schemas/Role" }
                    hasPassword: { type: boolean }
                    workMs: { type: integer }
                    statements: { type: integer }
                    tokens:
                      type: array
                      items:
                        type: object
                        properties:
                          id: { type: string }
                          expires: { type: string, format: date-time }
    Settings:
      description: All settings.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Settings" }
    Problem:
      description: >-
        400 and 422: invalid request. 409 and 503: not possible now; nothing was done. 502 and 504: the outcome is
        unknown; check the members before retrying.
      content:
        application/problem+json:
          schema:
            type: object
            properties:
              type: { type: string }
              title: { type: string }
              status: { type: integer }
              detail: { type: string }
              instance: { type: string }

  schemas:
    Change:
      type: object
      properties:
        position: { type: [string, "null"], description: Where to resume. Null for the rows of a snapshot. }
        index: { type: [integer, "null"], description: The index of the change's log entry. }
        time: { type: string, format: date-time }
        last: { type: boolean, description: Whether this is the last change of its transaction. }
        table: { type: string }
        op: { type: string, enum: [c, u, d, r, schema, reset, position, standby, released, error] }
        key: { type: [array, "null"], items: { type: string }, description: The names of the key columns. }
        before: { type: [object, "null"] }
        after: { type: [object, "null"] }
        columns: { type: array, items: { type: string }, description: "With op schema, the columns that rows have from now on." }
        stored: { type: string, description: "The consumer's stored position, or - if it has none." }
        status: { type: integer }
        error: { type: string }
        code: { type: string }
    Consumer:
      type: object
      properties:
        name: { type: string }
        position: { type: string }
        storedAt: { type: string, format: date-time }
        lag: { type: integer, description: "The number of changes that the consumer has not processed yet, in all watched tables." }
        lagSeconds: { type: number, description: The age of the oldest change that the consumer has not processed yet. }
        lost: { type: boolean, description: Whether changes were deleted from the feed before the consumer read them. }
    Results:
      type: object
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            properties:
              last_insert_id: { type: integer, format: int64 }
              rows_affected: { type: integer, format: int64 }
              columns: { type: array, items: { type: string } }
              types:
                description: The column types; keyed by column name with associative.
              values: { type: array, items: { type: array } }
              rows: { type: [array, "null"], items: { type: object } }
              error: { type: string }
              code: { type: string, description: Only with error_codes. }
              time: { type: number }
        error: { type: string }
        code: { type: string, description: Only with error_codes. }
        time: { type: number }
        sequence_number: { type: integer, format: int64 }
    Role:
      type: string
      enum: [metrics, read, write, admin]
      description: Each role includes the permissions of the roles before it.
    NodeId:
      type: integer
      minimum: 0
      maximum: 9999
      description: The index of a node in lightraft.toml.
    NodeIds:
      type: array
      items: { $ref: "#/components/schemas/NodeId" }
    NodeReport:
      type: object
      description: The node's own status; omitted if it did not answer.
      properties:
        nodeId: { $ref: "#/components/schemas/NodeId" }
        version: { type: string }
        commit: { type: string, description: The commit that the node was built from. }
        sqlite: { type: string, description: The version of its SQLite driver. }
        newestRules: { type: integer, description: The newest version of the rules that it knows. }
        role: { type: string, description: The node's Raft role. For example LEADER or FOLLOWER. }
        term: { type: integer, format: int64 }
        leaderId: { type: integer }
        commitIndex: { type: integer, format: int64 }
        lastApplied: { type: integer, format: int64 }
        lastLogIndex: { type: integer, format: int64 }
        health: { type: string, enum: [UP, OUT_OF_SERVICE, DOWN] }
        problems: { type: array, items: { type: string } }
        writesPerSecond: { type: number, description: Writes of this node's clients. Present after a second of polling. }
        slowestWritesMillis: { type: number, description: The 99th percentile latency of this node's writes. }
        readLease:
          type: object
          properties:
            held: { type: boolean, description: Whether the node holds a read lease. }
            reads: { type: integer, format: int64, description: Linearizable reads since the node started. }
            remoteReads: { type: integer, format: int64, description: Those that had to ask another node. }
        diskBytes: { type: integer, format: int64 }
        diskFreeBytes: { type: integer, format: int64 }
        databaseBytes: { type: integer, format: int64, description: The database's file and its write-ahead log together. }
        walBytes: { type: integer, format: int64, description: The write-ahead log alone. }
        logBytes: { type: integer, format: int64 }
        certificateDaysLeft: { type: integer }
        unsavedSeconds: { type: number, description: The age of the oldest write that is not backed up yet. }
    Transaction:
      type: object
      properties:
        id: { type: string, format: uuid }
        client: { type: string, description: "The user, if there is one, and the client's address." }
        nodeId: { $ref: "#/components/schemas/NodeId" }
        mode: { type: string, enum: [DEFAULT, CONCURRENT, READ_COMMITTED] }
        state: { type: string, enum: [IDLE, RUNNING, WAITING, COMMITTING] }
        firstStatement: { type: string, description: The first statement after BEGIN. Empty if there is none yet. }
        ageMillis: { type: integer, format: int64 }
        idleMillis: { type: integer, format: int64 }
        lockMillis: { type: [integer, "null"], format: int64, description: How long it has held the write lock. }
        lockCause: { oneOf: [{ $ref: "#/components/schemas/LockCause" }, { type: "null" }] }
        statement: { type: string, description: "The statement that is running, or ran last." }
        waitsFor:
          type: [object, "null"]
          properties:
            reason: { type: string, enum: [LEADER, WRITE_LOCK, SHARED_WRITER, ROW_LOCK] }
            millis: { type: integer, format: int64, description: How long it has waited. }
            lock: { type: [string, "null"], description: "The row, key or table, in words." }
            blockers: { type: array, items: { type: string, format: uuid }, description: The transactions that it waits for. }
        rowLocks: { type: integer, description: "How many locks it holds on rows, keys and tables." }
        lockingStatement: { type: string, description: The last statement that asked for such locks. }
    LockCause:
      type: object
      description: Why a transaction took the write lock.
      properties:
        reason:
          type: string
          enum: [BEGIN_IMMEDIATE, FIRST_WRITE, FOR_UPDATE, HEAVY_WRITE, SCHEMA_CHANGE, GENERATED_ROWIDS, UNREPEATABLE_WRITE, TOO_MANY_ROWS, SLOW_STATEMENT, REPLAY_BUDGET, LOW_DISK_SPACE]
        fallback:
          type: [string, "null"]
          description: Why a write of a READ COMMITTED transaction can't be logged as rows; null if the lock has another reason.
          enum: [NOT_ONLY_ROWS, VIRTUAL_TABLE, FULL_TEXT_COMMAND, SYSTEM_TABLE, SEQUENCE_RESET, PRAGMA_FUNCTION, NESTED_JSON, SKIPPED_ROW, LONG_PATTERN, UNSUPPORTED_TABLE, INVALID_SCHEMA, ROW_TOO_LARGE, TEMPORARY_FILE, DISK_SPACE, TOO_MANY_LOCKS, TOO_MANY_BYTES, HEAP_SPACE, null]
        explanation: { type: string }
        statement: { type: string }
    NewMember:
      type: object
      required: [nodeId]
      additionalProperties: false
      description: Addresses are required for a node that is not listed in the leader's lightraft.toml.
      properties:
        nodeId: { $ref: "#/components/schemas/NodeId" }
        clientAddress: { type: string }
        rpcAddress: { type: string }
        httpAddress: { type: string }
        staysLearner: { type: boolean, description: "Adds a read replica, which is not promoted automatically." }
    Settings:
      type: object
      properties:
        steps: { type: integer, format: int64 }
        statementBytes: { type: integer, format: int64 }
        valueBytes: { type: integer, format: int64 }
        returnedBytes: { type: integer, format: int64 }
        keyLifetimeMs: { type: integer, format: int64 }
        foreignKeys: { type: [integer, boolean] }
        changeKeepMs: { type: integer, format: int64 }
        changeBytes: { type: integer, format: int64 }
        autoAnalyze: { type: [integer, boolean], description: "Whether the leader keeps the planner's statistics current." }
        readLeases: { type: string, enum: [none, leader, all], description: "Which nodes may hold a read lease." }
