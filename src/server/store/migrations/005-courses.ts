export const coursesMigration: readonly string[] = [
  // `login` is the lowercase user name. `password` is a hash.
  `create table instructors (id text primary key, name text not null, login text not null unique,
    password text not null)`,
  // An empty ID denotes the administrator.
  "alter table instructor_sessions add column instructor text not null default ''",
  // Links a seat in a lab, quiz or exam to the trainee's seat in the course.
  'create table activity_seats (seat text primary key, class text not null, trainee text not null)',
  'create index activity_seats_of_trainee on activity_seats (trainee)',
  'create index activity_seats_of_class on activity_seats (class)',
];
