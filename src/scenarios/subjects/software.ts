import { z } from 'zod';
import { findNodeByName } from '#domain';
import { defineStep } from '../definitions.ts';
import { countSchema, nameSchema } from '../fields.ts';
import { omitUndefined } from '../properties.ts';
import { fieldsReferTo } from '../validator.ts';

const softwareSchema = z.strictObject({ node: nameSchema, software: z.enum(['goexchange', 'filterDriver']) });

/** The steps that install and remove third-party software: GOexchange, and a virus scanner's filter driver. */
export const softwareSteps = {
  /** If GOexchange is already installed, this step replaces its license (GX-43). */
  install: defineStep(
    softwareSchema.extend({ evs: nameSchema.optional(), mailboxes: countSchema.optional() }),
    ({ node, software, evs, mailboxes }, { world }) => {
      if (software === 'filterDriver')
        return [{ type: 'injectFault', fault: software, target: { kind: 'node', node } }];
      const type =
        findNodeByName(world, node)?.goexchange === undefined ? 'installGoExchange' : 'licenseGoExchange';
      return [{ type, node, ...omitUndefined({ evs, mailboxes }) }];
    },
    { validate: fieldsReferTo('node') },
  ),
  uninstall: defineStep(
    softwareSchema,
    ({ node, software }) => [
      software === 'goexchange'
        ? { type: 'uninstallGoExchange', node }
        : { type: 'controlVirusScanner', node, action: 'uninstall' },
    ],
    { validate: fieldsReferTo('node'), isAlreadyDone: (reason) => reason === 'goexchange.notInstalled' },
  ),
};
