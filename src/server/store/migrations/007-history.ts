export const historyMigration: readonly string[] = [
  // Removals and changes to the grading policy. `class` is a course, or a class that is not in one.
  'create table history (class text not null, n integer not null, body text not null, primary key (class, n))',
];
