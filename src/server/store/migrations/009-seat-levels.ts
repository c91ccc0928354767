export const seatLevelsMigration: readonly string[] = [
  // The level that a seat plays instead of its lab's: the year that was built from the trainee's own design.
  'create table seat_levels (seat text primary key, class text not null, body text not null)',
  'create index seat_levels_of_class on seat_levels (class)',
];
