import { describeError } from './call-platform.ts';
import { isAllowedGradeUrl } from './platforms.ts';
import type { LinkLaunch } from './verify-launch.ts';

interface SetupProblem {
  /** Selects the text on the instructor's page. */
  readonly code: 'noColumn' | 'gradeHost' | 'noToken';
  readonly detail: string;
  readonly logMessage: string;
}

/**
 * Returns the setup problem that keeps a link's grades from being delivered, or null. Only an instructor's
 * launch also tests the access token request.
 */
export async function findGradePassbackProblem({
  client,
  link,
  lineItem,
  role,
}: LinkLaunch): Promise<SetupProblem | null> {
  const subject = `The link ${JSON.stringify((link.title ?? link.id).slice(0, 80))} in ${client.platform.issuer}`;
  if (lineItem === '') {
    const logMessage = `${subject} has no grade column. To send grades, enable them for the tool and for the activity.`;
    return { code: 'noColumn', detail: '', logMessage };
  }
  if (!isAllowedGradeUrl(client.platform, lineItem)) {
    const detail = new URL(lineItem).origin;
    const logMessage = `${subject} accepts grades at ${detail}. Add this address to "grades" in lti.json.`;
    return { code: 'gradeHost', detail, logMessage };
  }
  if (role === 'learner') return null;
  try {
    await client.requestToken();
    return null;
  } catch (error) {
    const detail = describeError(error);
    return { code: 'noToken', detail, logMessage: `${subject} cannot receive grades: ${detail}.` };
  }
}
