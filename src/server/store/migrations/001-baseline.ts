/**
 * The schema of release 8a3d0fce. Its databases are unversioned and already have some or all of these tables.
 */
export const baselineMigration: readonly string[] = [
  `create table if not exists levels (hash text primary key, body text not null)`,
  `create table if not exists classes (id text primary key, pin text not null unique, created bigint not null,
    settings text not null, orders integer not null)`,
  // `called` is the lowercase name. `asks` is the token hash of a browser that has requested the seat.
  `create table if not exists seats (id text primary key, class text not null, name text not null, called text not null,
    token text not null unique, seed bigint not null, joined bigint not null, asks text unique, unique (class, called))`,
  `create table if not exists facts (name text primary key, value text not null)`,
  `create table if not exists orders (class text not null, n integer not null, id text not null, given bigint not null,
    body text not null, primary key (class, n), unique (class, id))`,
  `create table if not exists pieces (seat text not null, attempt integer not null, first integer not null,
    last integer not null, class text not null, entries text not null, primary key (seat, attempt, first))`,
  `create table if not exists states (seat text primary key, class text not null, body text not null)`,
  // The last state of the attempt that preceded attempt `next`.
  `create table if not exists past_states (seat text not null, next integer not null, class text not null,
    body text not null, primary key (seat, next))`,
  `create index if not exists seats_of_class on seats (class)`,
  `create index if not exists states_of_class on states (class)`,
  `create table if not exists exams (class text primary key, settings text not null, paper text not null)`,
  // `heard` is the time of the last sync. `late` is 1 if late submissions count.
  `create table if not exists exam_seats (seat text primary key, class text not null, seed bigint not null,
    salt bigint not null, begun bigint, extra integer not null, heard bigint, late integer not null)`,
  `create table if not exists exam_acts (seat text not null, seq integer not null, class text not null,
    arrived bigint not null, act text not null, primary key (seat, seq))`,
  // For each lab, the latest run that arrived on time and the latest that arrived late.
  `create table if not exists exam_runs (seat text not null, room text not null, late integer not null,
    class text not null, arrived bigint not null, run text not null, primary key (seat, room, late))`,
  // Each grading adds a version with its own verification code. The latest version is valid.
  `create table if not exists exam_results (seat text not null, version integer not null, class text not null,
    code text not null unique, made bigint not null, basis text not null, evidence text not null,
    primary key (seat, version))`,
  `create table if not exists exam_appeals (seat text not null, task text not null, class text not null,
    made bigint not null, said text not null, answer text, primary key (seat, task))`,
  `create table if not exists exam_withdrawn (class text not null, task text not null, made bigint not null,
    why text not null, primary key (class, task))`,
  // `seen` is the desk state from which `result` was computed.
  `create table if not exists lti_seats (seat text primary key, platform text not null, learner text not null,
    line_item text not null, seen text not null, result text not null, sent text not null)`,
  `create table if not exists lti_nonces (nonce text primary key, until bigint not null)`,
];
