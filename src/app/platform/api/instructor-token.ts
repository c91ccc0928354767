/** The key under which the browser stores the signed-in instructor's token. */
export const INSTRUCTOR_TOKEN_KEY = 'trainer';
