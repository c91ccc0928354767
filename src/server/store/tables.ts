/** Tables that have both a `seat` and a `class` column. */
export const SEAT_TABLES = [
  'activity_seats',
  'pieces',
  'states',
  'past_states',
  'attempt_results',
  'exam_seats',
  'exam_acts',
  'exam_runs',
  'exam_results',
  'exam_appeals',
  'exam_lab_decisions',
];

/** Tables that have a `class` column. */
export const CLASS_TABLES = [...SEAT_TABLES, 'orders', 'exam_withdrawn', 'exams', 'seats'];

/** Every table that belongs in a backup. A PostgreSQL database may also hold other applications' tables. */
export const DATA_TABLES = [
  ...CLASS_TABLES,
  'classes',
  'levels',
  'facts',
  'instructors',
  'instructor_sessions',
  'lti_seats',
  'lti_nonces',
];
