export const votesMigration: readonly string[] = [
  // A course's open poll. It accepts votes until `expires`, in wall-clock ms.
  'create table polls (class text primary key, body text not null, expires bigint not null)',
  // The option that a course trainee chose on a screen of a module's introduction.
  `create table votes (
    seat text not null, class text not null, module text not null, screen text not null, choice text not null,
    primary key (seat, module, screen))`,
  'create index votes_of_class on votes (class)',
];
