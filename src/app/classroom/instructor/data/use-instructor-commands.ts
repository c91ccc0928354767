import { labRoutes } from '#api';
import type { InstructorCommand } from '#classroom';
import type { ApiQuery } from '../../../platform/api/use-api-query.ts';
import { useInstructorQuery } from './instructor-api.ts';

/** Commands also come from other tabs and from the server, which ends remote control. */
const POLL_MS = 5000;

/** Loads a class's instructor commands. */
export function useInstructorCommandList(classId: string): ApiQuery<readonly InstructorCommand[]> {
  const query = useInstructorQuery(labRoutes.listCommands({ id: classId }), POLL_MS);
  return { ...query, data: query.data?.orders };
}
