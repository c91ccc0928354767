export const traineeDetailsMigration: readonly string[] = [
  // A course trainee's student ID and email address. Either can be empty, and only instructors can read them.
  `create table trainee_details (
    seat text primary key, class text not null, student_id text not null, email text not null)`,
  'create index trainee_details_of_class on trainee_details (class)',
];
