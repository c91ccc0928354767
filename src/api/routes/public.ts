import { z } from 'zod/mini';
import { instructorSignInSchema, joinRequestSchema } from '#classroom';
import { type CertificateLookupResult, keyHoldsSchema } from '#exam';
import { readonlyObject, unchecked } from '#schema';
import { route } from '../route.ts';

/** The routes that need no token. */
export const publicRoutes = {
  getAbout: route('GET', '/class/about', {
    response: readonlyObject({ classServer: z.number(), deletesExpired: z.boolean() }),
  }),
  getHealth: route('GET', '/class/health', { response: readonlyObject({ status: z.string() }) }),
  getSigningKey: route('GET', '/class/key', { response: readonlyObject({ key: z.string() }) }),
  getKeyHolds: route('GET', '/class/withheld', { response: keyHoldsSchema }),
  getCertificate: route('GET', '/class/certificates/:code', {
    response: unchecked<CertificateLookupResult>(),
  }),
  join: route('POST', '/class/join', {
    body: joinRequestSchema,
    response: readonlyObject({ token: z.string(), isTaken: z.boolean() }),
  }),
  signIn: route('POST', '/class/trainer', {
    body: instructorSignInSchema,
    response: readonlyObject({ token: z.string() }),
  }),
};
