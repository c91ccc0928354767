export const gradingMigration: readonly string[] = [
  // The history of a trainee's adjustments. `seat` and `class` are the trainee and the course.
  `create table adjustments (seat text not null, activity text not null, n integer not null, class text not null,
    body text not null, primary key (seat, activity, n))`,
  'create index adjustments_of_class on adjustments (class)',
  // A desk state from each time that a run's standing changed. `result` is its grade, once that has been needed.
  `create table checkpoints (seat text not null, heard bigint not null, class text not null, body text not null,
    result text, primary key (seat, heard))`,
  // Only the last state of an earlier run is known.
  'insert into checkpoints (seat, heard, class, body) select seat, 0, class, body from states',
];
