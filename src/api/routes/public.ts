import { z } from 'zod/mini';
import { BYTES_PER_MB, instructorSignInSchema, joinRequestSchema } from '#classroom';
import { type CertificateLookupResult, keyHoldsSchema } from '#exam';
import { readonlyArray, readonlyObject, trusted } from '#schema';
import { route } from '../route.ts';

/** The files of each level, by name. */
const customLevelsSchema = readonlyObject({ levels: readonlyArray(z.record(z.string(), z.string())) });

/** The routes that need no token. */
export const publicRoutes = {
  getAbout: route('GET', '/class/about', {
    response: readonlyObject({ classServer: z.number(), deletesExpired: z.boolean() }),
  }),
  getHealth: route('GET', '/class/health', { response: readonlyObject({ status: z.string() }) }),
  getSigningKey: route('GET', '/class/key', { response: readonlyObject({ key: z.string() }) }),
  getKeyHolds: route('GET', '/class/withheld', { response: keyHoldsSchema }),
  getCertificate: route('GET', '/class/certificates/:code', {
    response: trusted<CertificateLookupResult>(),
  }),
  join: route('POST', '/class/join', {
    body: joinRequestSchema,
    /** With `isTaken`, the token is that of a request for the instructor's admission. */
    response: readonlyObject({ token: z.string(), isTaken: z.boolean() }),
  }),
  getSignInOptions: route('GET', '/class/sign-in', {
    response: readonlyObject({
      /** Whether this connection can carry a password without HTTPS. */
      allowsHttp: z.boolean(),
      /** Present if the browser is on the server's computer, but has opened one of its network addresses. */
      loopbackUrl: z.optional(z.string()),
    }),
  }),
  /** Holds custom levels while the browser on the server's computer moves to the loopback address. */
  depositLevels: route('POST', '/class/level-transfer', {
    body: customLevelsSchema,
    bodyLimit: 50 * BYTES_PER_MB,
    response: readonlyObject({ key: z.string() }),
  }),
  collectLevels: route('GET', '/class/level-transfer/:key', { response: customLevelsSchema }),
  signIn: route('POST', '/class/trainer', {
    body: instructorSignInSchema,
    response: readonlyObject({ token: z.string() }),
  }),
};
