openapi: 3.1.0
info:
  title: Lightraft
  version: "1"
  description: >-
    SQLite, replicated with Raft. Any node takes any of these calls. The clients of libSQL and Turso use the same port
    (POST /v2/pipeline, /v3/pipeline and /v3/cursor), and are told of in docs/clients.md. A path or host that is not
    known, and web pages that are not allowed, get 404 and 403 everywhere. Where there are users, x-role tells which role
    a call takes; without it, that of an admin.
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
    description: Calls that change it are sent on to the leader, and answer when the change is in force.
  - name: State

paths:
  /db/execute:
    post:
      tags: [SQL]
      operationId: execute
      x-role: write
      summary: Runs statements that write, as one entry of the log.
      parameters:
        - $ref: "#/components/parameters/transaction"
        - $ref: "#/components/parameters/queue"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/timings"
        - $ref: "#/components/parameters/associative"
        - $ref: "#/components/parameters/blob_array"
        - $ref: "#/components/parameters/pretty"
        - $ref: "#/components/parameters/idempotencyKey"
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
      summary: Runs a statement that reads.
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
      responses:
        "200": { $ref: "#/components/responses/Results" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "503": { $ref: "#/components/responses/NotDone" }
    post:
      tags: [SQL]
      operationId: query
      x-role: read
      summary: Runs statements that read, all in one snapshot.
      parameters:
        - $ref: "#/components/parameters/level"
        - $ref: "#/components/parameters/freshness"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/timings"
        - $ref: "#/components/parameters/associative"
        - $ref: "#/components/parameters/qualify_columns"
        - $ref: "#/components/parameters/blob_array"
        - $ref: "#/components/parameters/pretty"
      requestBody:
        $ref: "#/components/requestBodies/Statements"
      responses:
        "200": { $ref: "#/components/responses/Results" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "413": { $ref: "#/components/responses/TooLong" }
        "503": { $ref: "#/components/responses/NotDone" }
  /db/request:
    post:
      tags: [SQL]
      operationId: request
      x-role: write
      summary: Runs statements of both kinds, in their order.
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
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        $ref: "#/components/requestBodies/Statements"
      responses:
        "200": { $ref: "#/components/responses/Results" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "413": { $ref: "#/components/responses/TooLong" }
        "422": { $ref: "#/components/responses/KeyReused" }
        "503": { $ref: "#/components/responses/NotDone" }
  /db/backup:
    get:
      tags: [Whole databases]
      operationId: backup
      x-role: read
      summary: Gives the database as of one moment, while it is in use.
      parameters:
        - name: fmt
          in: query
          schema: { type: string, enum: [binary, sql], default: binary }
          description: A SQLite file, or SQL text.
        - name: tables
          in: query
          schema: { type: string }
          description: With fmt=sql, the names of some tables, separated by commas.
        - name: compress
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: Packed with gzip.
        - name: vacuum
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: Without the room that deleted rows have left; takes longer.
        - name: noleader
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: As this node has it, which may lack the latest writes.
        - $ref: "#/components/parameters/timeout"
      responses:
        "200":
          description: The database.
          content:
            application/octet-stream: {}
            application/sql: {}
        "400": { $ref: "#/components/responses/BadRequest" }
        "503": { $ref: "#/components/responses/NotDone" }
        "507": { $ref: "#/components/responses/NoRoom" }
  /db/load:
    post:
      tags: [Whole databases]
      operationId: load
      x-role: write
      summary: Takes a SQLite file, or SQL text, of any length.
      parameters:
        - name: replace
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: Gives up the tables that are there. A SQLite file needs it where there are any.
        - $ref: "#/components/parameters/timeout"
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

  /admin/cluster:
    get:
      tags: [Cluster]
      operationId: cluster
      x-role: metrics
      summary: Tells how all nodes are, in one answer. For the role metrics.
      description: The nodes are asked once a second for all who want to know, and only while somebody does.
      responses:
        "200": { $ref: "#/components/responses/ClusterState" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/slow:
    get:
      tags: [Cluster]
      operationId: slow
      x-role: read
      summary: Tells the newest 200 slow statements of each node. For the role read.
      responses:
        "200": { $ref: "#/components/responses/SlowStatements" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/transactions:
    get:
      tags: [Cluster]
      operationId: transactions
      x-role: read
      summary: Lists the open transactions, the holder of the write lock, and conflicts. For the role read.
      description: The leader answers. Totals count from its start. Statements have a ? for each constant.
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
  /admin/login:
    post:
      tags: [Cluster]
      operationId: login
      x-role: metrics
      summary: Gives whoever sends a name and a password a token for eight hours.
      responses:
        "200":
          description: Who it is. Without a token where everybody may do all.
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
  /admin/members:
    get:
      tags: [Cluster]
      operationId: members
      summary: Tells who is a member, and who leads.
      responses:
        "200": { $ref: "#/components/responses/Members" }
    post:
      tags: [Cluster]
      operationId: addMember
      summary: Takes a node in as a learner, or moves a member to other addresses.
      description: The learner becomes a voter by itself once it has caught up.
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
      summary: Takes a member out.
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
      summary: Gives a learner a vote.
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
      summary: Takes a voter's vote away, until it is promoted.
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
      summary: Lets another voter lead.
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
          description: It leads.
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
      summary: Tells the limits and defaults that all nodes share.
      responses:
        "200": { $ref: "#/components/responses/Settings" }
    post:
      tags: [Cluster]
      operationId: changeSettings
      summary: Changes some of them.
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
      summary: Tells who may log in.
      responses:
        "200": { $ref: "#/components/responses/Users" }
    post:
      tags: [Cluster]
      operationId: saveUser
      summary: Makes a user, or changes one.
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
                password: { type: string, description: "Stays as it is when it is left out, as do the limits." }
                workMs: { type: integer, minimum: 0, description: "How long a statement may run; 0 for as long as others." }
                statements: { type: integer, minimum: 0, description: "How many may run at once at each node; 0 for any number." }
            example: { name: ann, role: admin, password: correct horse }
      responses:
        "200": { $ref: "#/components/responses/Users" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/users/{name}/tokens:
    post:
      tags: [Cluster]
      operationId: newToken
      summary: Makes a token, which a program shows instead of a password.
      parameters:
        - $ref: "#/components/parameters/userName"
        - $ref: "#/components/parameters/adminTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                days: { type: integer, default: 365, description: How long it holds. }
            example: { days: 90 }
      responses:
        "200":
          description: The token, which nobody can find out later.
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
      summary: Entries of the log that no node could apply, and the statements that are refused since.
      responses:
        "200": { $ref: "#/components/responses/LeftOut" }
        default: { $ref: "#/components/responses/Problem" }
    post:
      tags: [Cluster]
      operationId: skip
      summary: Cancels the entry that this node is applying or is stuck at, and records it as a failed write on all nodes.
      description: What the missing members alone have acknowledged is lost. The node's impediment tells when this is needed, and the body.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [index]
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
      summary: Allows the statements of such an entry again, once the cause is mended.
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
      summary: Compares all content of all nodes, while writes go on.
      parameters:
        - name: timeout
          in: query
          schema: { type: string, default: 60s }
      responses:
        "200":
          description: What each node has.
          content:
            application/json:
              schema:
                type: object
                properties:
                  index: { type: integer, format: int64, description: Of the log's entry as of which they are compared. }
                  equal:
                    type: [boolean, "null"]
                    description: Null when no difference is known, but somebody has not answered.
                  unanswered: { $ref: "#/components/schemas/NodeIds" }
                  nodes:
                    type: array
                    items:
                      type: object
                      properties:
                        nodeId: { $ref: "#/components/schemas/NodeId" }
                        index: { type: integer, format: int64 }
                        hash: { type: [string, "null"] }
                        equal: { type: [boolean, "null"], description: Whether it has what a majority has. }
        default: { $ref: "#/components/responses/Problem" }
  /admin/backup:
    get:
      tags: [Cluster]
      operationId: backupStatus
      summary: How the continuous backup is, as the leader sees it.
      responses:
        "200": { $ref: "#/components/responses/Backup" }
        default: { $ref: "#/components/responses/Problem" }
    post:
      tags: [Cluster]
      operationId: backupNow
      summary: Has a copy of the state made for the backup now, and a restore tried.
      responses:
        "200": { $ref: "#/components/responses/Backup" }
        default: { $ref: "#/components/responses/Problem" }
  /admin/snapshot:
    post:
      tags: [Cluster]
      operationId: snapshot
      summary: Lets this very node make a snapshot of its state.
      parameters:
        - $ref: "#/components/parameters/adminTimeout"
      responses:
        "200":
          description: It is made.
          content:
            application/json:
              schema:
                type: object
                properties:
                  index: { type: integer, format: int64, description: Of the last entry in it. }
        default: { $ref: "#/components/responses/Problem" }
  /admin/vacuum:
    post:
      tags: [Cluster]
      operationId: vacuum
      summary: Lets this very node give room that deleted rows have left back to the disk.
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
      summary: Tells whether this node knows a leader and has caught up.
      parameters:
        - name: noleader
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: Whether it runs is enough.
        - name: sync
          in: query
          schema: { type: boolean }
          allowEmptyValue: true
          description: It has to hold all that is committed at this moment, too.
        - $ref: "#/components/parameters/timeout"
      responses:
        "200": { $ref: "#/components/responses/Lines" }
        "503": { $ref: "#/components/responses/Lines" }
  /livez:
    get:
      tags: [State]
      operationId: live
      x-role: anybody
      summary: Tells whether this node works, also without a leader.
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
          description: Of a part, as store.leader.
        - $ref: "#/components/parameters/pretty"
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
          description: The learners, too.
        - name: ver
          in: query
          schema: { type: string }
          description: With 2, as a list.
        - $ref: "#/components/parameters/pretty"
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
      responses:
        "200": { $ref: "#/components/responses/Described" }
        "503": { $ref: "#/components/responses/NotDone" }
  /openapi.yaml:
    get:
      tags: [State]
      operationId: openapi
      x-role: anybody
      summary: Gives this document.
      responses:
        "200":
          description: This document.
          content:
            application/yaml: {}

components:
  securitySchemes:
    basic: { type: http, scheme: basic, description: Where the cluster has users. }
    token: { type: http, scheme: bearer }
  parameters:
    transaction:
      name: transaction
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: All statements are done, or none.
    queue:
      name: queue
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Adds a sequence_number to the answer, which comes when the write is done.
    level:
      name: level
      in: query
      schema: { type: string, enum: [linearizable, strong, weak, none, auto], default: linearizable }
      description: How fresh the rows must be.
    freshness:
      name: freshness
      in: query
      schema: { type: string }
      description: With level none or auto, how long ago this node may have heard of the leader.
      example: 10s
    timeout:
      name: timeout
      in: query
      schema: { type: string, default: 30s }
      description: How long the request may take. Without it that is for waiting, and a statement may run for workMs.
      example: 20s
    timings:
      name: timings
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Adds the seconds that each statement took.
    associative:
      name: associative
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Rows as objects.
    qualify_columns:
      name: qualify_columns
      in: query
      schema: { type: boolean }
      allowEmptyValue: true
      description: Names of columns with their table before them, as in `fruit.name`.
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
      description: Indented.
    idempotencyKey:
      name: Idempotency-Key
      in: header
      schema: { type: string }
      description: A write with it can be sent again, to any node, and is done once.
    adminTimeout:
      name: timeout
      in: query
      schema: { type: string, default: 10s }
      description: How long the change may take. After that its outcome is not known.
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
      description: Any type but text/plain, which is a single statement, is taken for JSON.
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
                    A statement and its parameters: null, a number, a text, a boolean, or a blob as an array of its
                    bytes; an object has named ones.
          example: [["SELECT ?, :name", 1, { name: plum }]]

  responses:
    Backup:
      description: How it is at this moment.
      content:
        application/json:
          schema:
            type: object
            properties:
              to: { type: string }
              savedBy: { type: [integer, "null"], description: The node that saves the log. }
              branch: { type: [string, "null"], description: The folder there. }
              begun: { type: [string, "null"], format: date-time, description: Since when there is something. }
              savedIndex: { type: integer, format: int64, description: Up to which the log is saved. }
              unsavedSeconds: { type: number, description: The age of the oldest write that is not saved yet. }
              failure: { type: [string, "null"], description: Why nothing could be saved at the last try. }
              warning: { type: [string, "null"], description: What an operator should look at. }
              copy:
                type: [object, "null"]
                description: The newest copy of the state.
                properties:
                  index: { type: integer, format: int64 }
                  time: { type: string, format: date-time }
              copyFailure: { type: [string, "null"] }
              proven: { type: [string, "null"], format: date-time, description: When a restore last gave what the cluster had. }
              doubt: { type: [string, "null"], description: "Why the last one did not, and when it is tried again." }
    LeftOut:
      description: They were applied as writes that failed.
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
                      description: How the texts begin.
                      items: { type: string }
    Results:
      description: >-
        A result for each statement. An error of a statement stands in its result; outcome unknown there means that a
        write may or may not have been done.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Results" }
    Loaded:
      description: The database is in its place. A text has the result of its last statement.
      headers:
        Lightraft-Notes:
          description: >-
            What was mended in the file, what of it can't be used, and which nodes have no room for it, as a JSON
            array of strings.
          schema: { type: string }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Results" }
    BadRequest:
      description: Nothing was done. The text says what is wrong.
      content:
        text/plain: {}
    TooLong:
      description: Nothing was done, as the body is longer than requestBytes.
      content:
        text/plain: {}
    KeyReused:
      description: Nothing was done, as the Idempotency-Key came with another request before.
      content:
        text/plain: {}
    NotDone:
      description: Nothing was done, and it can be sent again. With an Idempotency-Key, the outcome may be unknown.
      content:
        text/plain: {}
    NoRoom:
      description: Nothing was done, as this node has no room for it on its disk.
      content:
        text/plain: {}
    Lines:
      description: A line for each thing that has to be in order.
      content:
        text/plain: {}
    Described:
      description: What rqlite's clients look for.
      content:
        application/json: {}
    ClusterState:
      description: All members.
      content:
        application/json:
          schema:
            type: object
            properties:
              cluster: { type: string, description: Its name. }
              nodeId: { type: integer, description: Of the node that was asked. }
              time: { type: integer, format: int64, description: "By its clock, in milliseconds since 1970." }
              state:
                type: string
                enum: [GOOD, IMPAIRED, DOWN]
                description: An impaired cluster serves, and something is wrong with it.
              summary: { type: string, description: The same in a sentence. }
              leaderId: { type: [integer, "null"] }
              term: { type: integer, format: int64 }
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
                    behind: { type: integer, format: int64, description: Entries that it lacks for longer than a second. }
                    report: { $ref: "#/components/schemas/NodeReport" }
    SlowStatements:
      description: By node, the newest first.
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
                    slowMillis: { type: integer, description: What takes as long is slow. Left out where nothing is. }
                    statements:
                      type: array
                      items:
                        type: object
                        properties:
                          sql: { type: string, description: With a question mark for each constant. }
                          whole: { type: boolean, description: False when it is too long to be kept. }
                          together: { type: integer, description: How many statements came in its request. }
                          count: { type: integer, format: int64 }
                          totalMillis: { type: integer, format: int64 }
                          longestMillis: { type: integer, format: int64 }
                          lastMillis: { type: integer, format: int64, description: "When, in milliseconds since 1970." }
                          outcome: { type: string, enum: [done, failed, refused, unknown] }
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
                  longestMillis: { type: integer, format: int64, description: Of the last minute or two. }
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
                    description: The 100 that conflicted most recently, most frequent first.
                    items:
                      type: object
                      properties:
                        id: { type: string, description: The label of this statement in the metrics. }
                        sql: { type: string, description: Empty if no single statement caused the conflicts. }
                        cause: { type: string }
                        count: { type: integer, format: int64 }
                        lastMillis: { type: integer, format: int64, description: "The time of the last one, since 1970." }
              groups:
                type: object
                description: The groups in which concurrent transactions were committed.
                properties:
                  count: { type: integer, format: int64 }
                  transactions: { type: integer, format: int64 }
                  largest: { type: integer }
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
                    staysLearner: { type: boolean, description: Until it is promoted. }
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
      description: All of them.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Settings" }
    Problem:
      description: >-
        400 and 422: the call makes no sense. 409 and 503: it can't be done now, and was not. 502 and 504: the outcome is
        not known; look at the members before you ask again.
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
                description: Of the columns; with associative, by their names.
              values: { type: array, items: { type: array } }
              rows: { type: [array, "null"], items: { type: object } }
              error: { type: string }
              time: { type: number }
        error: { type: string }
        time: { type: number }
        sequence_number: { type: integer, format: int64 }
    Role:
      type: string
      enum: [metrics, read, write, admin]
      description: Each may do what those before it may.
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
      description: What the node tells of itself; left out when it gave no answer.
      properties:
        nodeId: { $ref: "#/components/schemas/NodeId" }
        version: { type: string }
        role: { type: string, description: In Raft, as LEADER or FOLLOWER. }
        term: { type: integer, format: int64 }
        leaderId: { type: integer }
        commitIndex: { type: integer, format: int64 }
        lastApplied: { type: integer, format: int64 }
        lastLogIndex: { type: integer, format: int64 }
        health: { type: string, enum: [UP, OUT_OF_SERVICE, DOWN] }
        problems: { type: array, items: { type: string } }
        writesPerSecond: { type: number, description: Of its own clients; there once somebody has looked for a second. }
        slowestWritesMillis: { type: number, description: The 99th percentile of their durations. }
        diskBytes: { type: integer, format: int64 }
        diskFreeBytes: { type: integer, format: int64 }
        databaseBytes: { type: integer, format: int64 }
        logBytes: { type: integer, format: int64 }
        certificateDaysLeft: { type: integer }
        unsavedSeconds: { type: number, description: The age of the oldest write that the backup lacks. }
    Transaction:
      type: object
      properties:
        id: { type: string, format: uuid }
        client: { type: string, description: "The user, if there is one, and the client's address." }
        nodeId: { $ref: "#/components/schemas/NodeId" }
        mode: { type: string, enum: [DEFAULT, CONCURRENT] }
        state: { type: string, enum: [IDLE, RUNNING, WAITING, COMMITTING] }
        firstStatement: { type: string, description: Empty if there was none after BEGIN yet. }
        ageMillis: { type: integer, format: int64 }
        idleMillis: { type: integer, format: int64 }
        lockMillis: { type: [integer, "null"], format: int64, description: How long it has held the write lock. }
    NewMember:
      type: object
      required: [nodeId]
      additionalProperties: false
      description: Addresses are needed of a node that the leader's lightraft.toml does not name.
      properties:
        nodeId: { $ref: "#/components/schemas/NodeId" }
        clientAddress: { type: string }
        rpcAddress: { type: string }
        httpAddress: { type: string }
    Settings:
      type: object
      properties:
        steps: { type: integer, format: int64 }
        statementBytes: { type: integer, format: int64 }
        valueBytes: { type: integer, format: int64 }
        returnedBytes: { type: integer, format: int64 }
        keyLifetimeMs: { type: integer, format: int64 }
        foreignKeys: { type: [integer, boolean] }
