import { z } from 'zod/mini';
import { newInstructorSchema, passwordChangeSchema } from '#classroom';
import { readonlyArray, readonlyObject } from '#schema';
import { route } from '../route.ts';

const instructorSchema = readonlyObject({ id: z.string(), name: z.string() });
export type InstructorRecord = z.infer<typeof instructorSchema>;

const credentialsSchema = readonlyObject({ ...instructorSchema.shape, password: z.string() });
export type InstructorCredentials = z.infer<typeof credentialsSchema>;

/** The routes for an instructor's own account, and the administrator's routes for all accounts. */
export const accountRoutes = {
  getOwn: route('GET', '/class/trainer/account', {
    response: readonlyObject({ role: z.enum(['administrator', 'instructor', 'lms']), name: z.string() }),
  }),
  changePassword: route('POST', '/class/trainer/password', {
    body: passwordChangeSchema,
    response: readonlyObject({ token: z.string() }),
  }),
  signOut: route('DELETE', '/class/trainer/session'),
  list: route('GET', '/class/trainer/instructors', {
    response: readonlyObject({ instructors: readonlyArray(instructorSchema) }),
  }),
  create: route('POST', '/class/trainer/instructors', {
    body: newInstructorSchema,
    response: credentialsSchema,
  }),
  resetPassword: route('POST', '/class/trainer/instructors/:id/password', { response: credentialsSchema }),
  remove: route('DELETE', '/class/trainer/instructors/:id'),
};
