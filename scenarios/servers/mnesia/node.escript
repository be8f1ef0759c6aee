%% A set in a Mnesia table with a copy on each node. MAJORITY is the table's option of that name.
%% A request on port 7000 is a line with `read` or with an element to add.
main(_) ->
    Nodes = [list_to_atom("db@" ++ Node) || Node <- string:lexemes(os:getenv("NODES"), " ")],
    Creates = node() == hd(Nodes) andalso not mnesia:system_info(use_dir),
    Creates andalso retry(fun() -> mnesia:create_schema(Nodes) == ok end),
    retry(fun() -> mnesia:system_info(use_dir) end),
    timer:sleep(500),  % Lets the first node finish creating the schema.
    ok = mnesia:start(),
    Options = [{disc_copies, Nodes}, {majority, os:getenv("MAJORITY") == "true"}],
    Creates andalso retry(fun() -> mnesia:create_table(elements, Options) == {atomic, ok} end),
    {ok, Listener} = gen_tcp:listen(7000, [{packet, line}, {active, false}, {reuseaddr, true}]),
    accept(Listener).

retry(Step) ->
    Step() orelse begin timer:sleep(200), retry(Step) end.

accept(Listener) ->
    {ok, Socket} = gen_tcp:accept(Listener),
    spawn(fun() -> serve(Socket) end),
    accept(Listener).

serve(Socket) ->
    case gen_tcp:recv(Socket, 0) of
        {ok, Line} -> respond(Socket, mnesia:sync_transaction(fun() -> perform(string:trim(Line)) end));
        {error, _} -> gen_tcp:close(Socket)
    end.

respond(Socket, {atomic, Elements}) ->
    gen_tcp:send(Socket, io_lib:format("~w~n", [Elements])),
    serve(Socket);
respond(Socket, {aborted, _}) ->
    gen_tcp:close(Socket).

perform("read") ->
    mnesia:write_lock_table(elements),  % Only a write lock requires the majority.
    mnesia:all_keys(elements);
perform(Element) ->
    mnesia:write({elements, list_to_integer(Element), true}),
    [].
