export const scriptsMigration: readonly string[] = [
  // The scripts and editor drafts that a trainee has written in a lab. An exam's seat can have several labs.
  `create table seat_scripts (seat text not null, level text not null, class text not null, body text not null,
    primary key (seat, level))`,
  'create index seat_scripts_of_class on seat_scripts (class)',
];
