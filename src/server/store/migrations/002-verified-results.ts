export const verifiedResults: readonly string[] = [
  // The verified result of a class attempt that has ended. Rows are never updated.
  `create table attempt_results (seat text not null, attempt integer not null, class text not null,
    body text not null, primary key (seat, attempt))`,
  // The instructor's decision on an exam lab that could not be verified.
  `create table exam_lab_decisions (seat text not null, room text not null, class text not null,
    decision text not null, primary key (seat, room))`,
];
