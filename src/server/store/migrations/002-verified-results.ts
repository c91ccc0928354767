export const verifiedResultsMigration: readonly string[] = [
  // The verified result of a class attempt that has ended. Rows are never updated.
  `create table attempt_results (seat text not null, attempt integer not null, class text not null,
    body text not null, primary key (seat, attempt))`,
  // The instructor's decision on an exam lab that could not be verified.
  `create table exam_lab_decisions (seat text not null, room text not null, class text not null,
    decision text not null, primary key (seat, room))`,
  // Every run stored by the baseline release was played under rules version 10.
  `update states set body = '{"simVersion":10,' || substr(body, 2)`,
  `update past_states set body = '{"simVersion":10,' || substr(body, 2)`,
  `update lti_seats set seen = '{"simVersion":10,' || substr(seen, 2) where seen <> ''`,
  `update exam_runs set run = '{"simVersion":10,' || substr(run, 2)`,
  `update exams set paper = '{"simVersion":10,' || substr(paper, 2)`,
];
