/** The engine has stopped and answers nothing more. A request that a working engine refuses is a plain `Error`. */
export class EngineFault extends Error {
  name = "EngineFault";
}
