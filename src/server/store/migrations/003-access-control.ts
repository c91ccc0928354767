export const accessControlMigration: readonly string[] = [
  'create table instructor_sessions (token text primary key, expires bigint not null)',
  'alter table classes add column locked integer not null default 0',
  // Completes exam joins that the baseline release left half-written after a crash.
  `insert into exam_seats (seat, class, seed, salt, extra, late)
    select id, class, seed, joined % 4294967296, 0, 0 from seats
    where class in (select class from exams) and id not in (select seat from exam_seats)`,
];
