import * as z from "zod";
import { notFound } from "../../messages/refusals.ts";
import { listOf } from "../schemas/json-schema.ts";
import { ref } from "../schemas/schemas.ts";
import { type ApiContext, route } from "./route.ts";

/** The routes that give a program its own etcd endpoints, so that faults can target it alone. */
export const programRoutes = [
  route("GET /api/programs", {
    summary:
      "The etcd clients registered with `POST /api/programs`. Each has its own endpoints, so that a fault can target it alone.",
    reply: listOf(ref("Program")),
    handle: ({ programs }) => listPrograms(programs),
  }),
  route("POST /api/programs", {
    summary: "Opens etcd addresses for a program, over the link NAME:etcd.",
    body: z.object({ name: z.string() }),
    reply: ref("Program"),
    status: 201,
    async handle({ cluster, programs }, { name }) {
      const link = await cluster.openProgramLink(name);
      programs.set(name, link);
      return { name, endpoints: link.endpoints };
    },
  }),
  route("GET /api/programs/{name}", {
    summary: "The traffic on a program's link, which shows whether the program uses it.",
    params: { name: "The program's name." },
    reply: ref("LinkTraffic"),
    errors: [404],
    handle: ({ programs, params }) => findLink(programs, params.name).stats(),
  }),
  route("DELETE /api/programs/{name}", {
    summary: "Closes a program's etcd addresses.",
    params: { name: "The program's name." },
    reply: listOf(ref("Program")),
    errors: [404],
    async handle({ programs, params }) {
      const link = findLink(programs, params.name);
      programs.delete(link.name);
      await link.close();
      return listPrograms(programs);
    },
  }),
];

function listPrograms(programs: ApiContext["programs"]) {
  return [...programs.values()].map(({ name, endpoints }) => ({ name, endpoints }));
}

function findLink(programs: ApiContext["programs"], name: string) {
  const link = programs.get(name);
  if (link === undefined) throw notFound(`there is no program named ${name}`);
  return link;
}
