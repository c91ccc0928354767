export const teamsMigration: readonly string[] = [
  // A team is a seat that holds its members' shared run. `size` counts the roles that have been assigned, `host` is
  // the member whose browser runs the simulation, and `version` increases with every change.
  `create table teams (seat text primary key, class text not null, size integer not null, host text not null,
    version integer not null, events integer not null)`,
  'create index teams_of_class on teams (class)',
  // Links a trainee's seat in a lab to their team. `visit` identifies the tab that they use, `seen` is the wall-clock
  // time of its last request, and `attendance` records the attempts in which they took part.
  `create table team_members (seat text primary key, class text not null, team text not null, role text not null,
    visit text not null, seen bigint not null, attendance text not null)`,
  'create index team_members_of_team on team_members (class, team)',
  // The members' commands and messages. `seq` is a command's place in the log, once the host has executed it.
  `create table team_events (seat text not null, class text not null, n integer not null, id text not null,
    body text not null, seq integer, primary key (seat, n), unique (seat, id))`,
  'create index team_events_of_class on team_events (class)',
];
