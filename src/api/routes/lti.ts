import { z } from 'zod/mini';
import { gradingRules } from '#classroom';
import { hostableExamSchema } from '#exam';
import { readonlyArray, readonlyObject, titlesSchema } from '#schema';
import { route } from '../route.ts';

const MAX_ITEMS = 200;

const selectionSchema = z.strictObject({
  /** An empty list cancels the request. */
  items: z
    .array(z.strictObject({ kind: z.enum(['level', 'exam']), id: z.string().check(z.maxLength(200)) }))
    .check(z.maxLength(MAX_ITEMS)),
  rule: z.enum(gradingRules),
  holdReview: z.boolean(),
  language: z.string().check(z.regex(/^[a-z]{2,3}$/)),
});
export type LtiSelection = z.infer<typeof selectionSchema>;

/** The routes that a browser uses with the ticket from an LTI launch. They exist only if LTI is configured. */
export const ltiRoutes = {
  signIn: route('POST', '/class/lti/session', {
    response: readonlyObject({ courseId: z.string(), token: z.string() }),
  }),
  getCatalog: route('GET', '/class/lti/catalog', {
    response: readonlyObject({
      acceptsMultiple: z.boolean(),
      customLevels: readonlyArray(readonlyObject({ id: z.string(), titles: titlesSchema })),
      exams: readonlyArray(hostableExamSchema),
    }),
  }),
  select: route('POST', '/class/lti/selection', {
    body: selectionSchema,
    response: readonlyObject({ returnUrl: z.string(), jwt: z.string() }),
  }),
};
