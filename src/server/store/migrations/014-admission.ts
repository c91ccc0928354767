/** The hash of the empty session, which a token without a session part has. */
const EMPTY_SESSION = '47DEQpj8HBSa-_TImW-5JCeuQeRkm5NMpJWZG3hSuFU';

export const admissionMigration: readonly string[] = [
  // A browser that is signed in to a course. `seat` is the trainee, and `token` is the hash of the session.
  `create table seat_sessions (seat text not null, class text not null, token text not null,
    primary key (seat, token))`,
  'create index seat_sessions_of_class on seat_sessions (class)',
  // Trainees who have joined, including removed ones, keep the tokens that their browsers hold.
  `insert into seat_sessions (seat, class, token)
    select id, class, '${EMPTY_SESSION}' from seats where joined <> 0 and exists (
      select 1 from classes where settings like '%"course":{%'
        and (seats.class = classes.id or seats.class like '%/' || classes.id))`,
  // A random value that replaces a trainee's personal code.
  "alter table seats add column code_salt text not null default ''",
  // A browser that waits for the instructor. `token` is a hash, `seen` is when it last asked for the answer,
  // and `admitted` is the seat that it was given.
  `create table seat_requests (token text primary key, class text not null, name text not null,
    seen bigint not null, admitted text)`,
  'create index seat_requests_of_class on seat_requests (class)',
  `insert into seat_requests (token, class, name, seen)
    select asks, class, name, 0 from seats where asks is not null and id not like '%/%'`,
  // SQLite cannot drop a unique column.
  'update seats set asks = null',
  // A shared paper was drawn from the PIN. It gets a secret seed unless a candidate has already seen it.
  `update exam_seats set seed = (select min(salt) from exam_seats other where other.class = exam_seats.class)
    where class in (select class from exams where settings like '%"draw":"same"%')
      and class not in (select class from exam_seats where begun is not null)`,
  // The instructor's browser holds its custom levels under the network address at which it opened the server.
  "insert into facts (name, value) select 'levelsAtNetworkAddress', '' where exists (select 1 from facts)",
];
