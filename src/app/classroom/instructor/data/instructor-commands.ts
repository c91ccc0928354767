import { labRoutes } from '#api';
import type { InstructorCommandBody } from '#classroom';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { createRequestId } from '../../../platform/api/request-id.ts';
import type { InstructorApi } from './instructor-api.ts';

export const withRandomCommandId = (body: Omit<InstructorCommandBody, 'id'>): InstructorCommandBody => ({
  id: createRequestId(),
  ...body,
});

/**
 * Returns a function that sends a command to one desk. It resolves to the command's number, or to null on
 * failure.
 */
export function createDeskCommandSender(
  api: InstructorApi,
  classId: string,
  seatId: string,
  onResponse: (problem: ApiError | null) => void,
): (body: Partial<InstructorCommandBody>) => Promise<number | null> {
  return async (body) => {
    const command = withRandomCommandId({ to: [seatId], at: null, ...body });
    const response = await api(labRoutes.sendCommand({ id: classId, body: command }));
    onResponse(response.ok ? null : response.error);
    return response.ok ? response.value.n : null;
  };
}
