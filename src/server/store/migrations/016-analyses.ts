export const analysesMigration: readonly string[] = [
  // The analysis of a lab attempt, which is derived from its log. An attempt that was graded as it stood and then
  // finished has a row for each `ending`. A row is valid only for the product `build` that wrote it, and for the
  // state of the attempt that `basis` identifies.
  `create table attempt_analyses (seat text not null, attempt integer not null, ending text not null,
    class text not null, build text not null, basis text not null, body text not null,
    primary key (seat, attempt, ending))`,
  'create index attempt_analyses_of_class on attempt_analyses (class)',
];
